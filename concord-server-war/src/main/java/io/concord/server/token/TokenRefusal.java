package io.concord.server.token;

import io.concord.core.protocol.ErrorCode;
import io.concord.server.service.RequestFailure;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Supplier;

/** Refuses a token. The message names the rule, but shows nothing from the token. */
public final class TokenRefusal extends RequestFailure {
    private static final long serialVersionUID = 1L;

    private final String why;
    private final String expected;

    public TokenRefusal(String why) {
        this(why, "");
    }

    /** @param expected the value of the setting with which {@code why} ends; it is not part of the message */
    public TokenRefusal(String why, String expected) {
        super(ErrorCode.UNAUTHORIZED, "the token was not accepted: " + why);
        this.why = why;
        this.expected = expected;
    }

    /** Returns a refusal for a time in the token, with the clock of this node. */
    public static TokenRefusal ofTime(String why, Instant now, Duration clockSkew) {
        return ofTime(why, now, clockSkew, "concord.auth.clock-skew-seconds");
    }

    /** Like {@link #ofTime(String, Instant, Duration)}, for a tolerance that comes from another setting. */
    public static TokenRefusal ofTime(String why, Instant now, Duration clockSkew, String setting) {
        return new TokenRefusal(why + "; this node's clock shows " + now.truncatedTo(ChronoUnit.SECONDS)
                + ", with a tolerance of " + clockSkew.toSeconds() + " s (" + setting + ")");
    }

    public String why() {
        return why;
    }

    /** Adds the expected value if the token's signature has no flaw, and otherwise the flaw. So a stranger learns no setting. */
    public TokenRefusal explained(Supplier<Optional<String>> signatureFlaw) {
        return expected.isEmpty()
                ? this
                : new TokenRefusal(
                        why + signatureFlaw.get().map(flaw -> ". Also, " + flaw).orElse(": " + expected));
    }
}
