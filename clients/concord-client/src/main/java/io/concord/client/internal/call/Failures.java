package io.concord.client.internal.call;

import io.concord.client.ConcordException;
import io.concord.client.IndeterminateException;
import io.concord.client.RefusedException;
import io.concord.client.UnavailableException;
import io.concord.core.protocol.ErrorCode;
import io.concord.transport.Failure;
import java.util.regex.Pattern;

/** Creates and recognizes the exceptions of the client. */
public final class Failures {
    /** Releases refuse an unknown route or parameter with general codes, so only their words tell these refusals from others. */
    private static final Pattern UNKNOWN_TO_SERVER = Pattern.compile(
            " was refused: (not-found: no such path|invalid-request: query parameter '[a-z-]+' is unknown)");

    private Failures() {}

    public static ConcordException exception(Failure failure) {
        return switch (failure.effect()) {
            case REFUSED -> new RefusedException(failure.code(), failure.message());
            case UNAVAILABLE -> new UnavailableException(failure.message(), null);
            case INDETERMINATE -> new IndeterminateException(failure.message(), null);
        };
    }

    /** Returns the failure of a request that older releases do not know. It says so if the member is one of them. */
    static Throwable ofNewRequest(String subject, Throwable failure) {
        var message = String.valueOf(failure.getMessage());
        return failure instanceof RefusedException
                        && message.startsWith(subject)
                        && UNKNOWN_TO_SERVER
                                .matcher(message)
                                .region(subject.length(), message.length())
                                .lookingAt()
                ? new RefusedException(
                        "server-too-old",
                        subject + " was refused: server-too-old: the server runs a release that cannot do this."
                                + " Upgrade all members, then run 'concord upgrade finish'")
                : failure;
    }

    public static UnavailableException closed() {
        return new UnavailableException("the client is closed", null);
    }

    /** Returns whether this failure is a refusal with one of these codes. */
    public static boolean isRefusal(Throwable failure, ErrorCode... codes) {
        for (var code : codes) {
            if (failure instanceof RefusedException refused && refused.code().equals(code.code())) {
                return true;
            }
        }
        return false;
    }
}
