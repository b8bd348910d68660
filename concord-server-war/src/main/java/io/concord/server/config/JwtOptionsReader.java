package io.concord.server.config;

import static io.concord.server.config.JwtOptions.AGE;
import static io.concord.server.config.JwtOptions.CLOCK_SKEW;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the {@link JwtOptions}. */
final class JwtOptionsReader {
    private static final String DECRYPTION_KEY = "mp.jwt.decrypt.key.location";
    private static final String KEY = "mp.jwt.verify.publickey";
    private static final String ONLY_HEADER = "Concord reads tokens only from the header Authorization";

    private final ConfigValues values;
    private final List<String> warnings = new ArrayList<>();

    JwtOptionsReader(ConfigValues values) {
        this.values = values;
    }

    /** @param ownSkew the value of {@link ConfigKey#AUTH_CLOCK_SKEW_SECONDS} */
    JwtOptions read(Duration ownSkew) {
        warnOf(
                DECRYPTION_KEY,
                any -> true,
                "Concord does not decrypt tokens, and does not require that they are encrypted");
        warnOf(AGE, any -> seconds(AGE).isEmpty(), "it must be a whole number of seconds, so Concord ignores it");
        warnOf("mp.jwt.token.header", header -> !header.equalsIgnoreCase("Authorization"), ONLY_HEADER);
        warnOf("mp.jwt.token.cookie", any -> true, ONLY_HEADER);
        warnOf("mp.jwt.decrypt.key.algorithm", any -> true, "Concord does not decrypt tokens");
        warnOf(KEY + ".algorithm", algorithm -> !algorithm.matches("[RE]S(256|384|512)"), "use RS256 or ES256");
        if (values.optional(KEY).isPresent()
                && values.optional(KEY + ".location").isPresent()) {
            warnings.add(KEY + ".location is not supported together with " + KEY
                    + ". Concord ignores the location; remove one of them");
        }
        var skew = seconds(CLOCK_SKEW).filter(given -> !given.isNegative() && given.compareTo(ownSkew) <= 0);
        warnOf(
                CLOCK_SKEW,
                any -> skew.isEmpty(),
                "it must be 0 to " + ownSkew.toSeconds() + " seconds (" + ConfigKey.AUTH_CLOCK_SKEW_SECONDS.key()
                        + "), so Concord tolerates " + ownSkew.toSeconds() + " s; change one of the two settings");
        // As in Open Liberty, an age of 0 or less is no limit.
        var age = seconds(AGE).filter(given -> given.toSeconds() > 0);
        return new JwtOptions(age, skew.filter(given -> !given.equals(ownSkew)), warnings);
    }

    private void warnOf(String key, Predicate<String> unsupported, String effect) {
        values.optional(key)
                .filter(unsupported)
                .ifPresent(value -> warnings.add(key + "=" + value + " is not supported: " + effect));
    }

    /** Fifteen digits cannot overflow an {@link java.time.Instant}. */
    private Optional<Duration> seconds(String key) {
        return values.optional(key)
                .map(String::strip)
                .filter(text -> text.matches("[+-]?[0-9]{1,15}"))
                .map(text -> Duration.ofSeconds(Long.parseLong(text)));
    }
}
