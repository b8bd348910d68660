package io.concord.client.internal.call;

import io.concord.client.ConcordException;
import io.concord.client.IndeterminateException;
import io.concord.client.RefusedException;
import io.concord.client.UnavailableException;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.UnknownRequest;
import io.concord.transport.runtime.Failure;

/** Creates and recognizes the exceptions of the client. */
public final class Failures {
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
        return failure instanceof RefusedException refused && UnknownRequest.isDetail(detailOf(subject, refused))
                ? new RefusedException(
                        "server-too-old",
                        subject + " was refused: server-too-old: the server runs a release that cannot do this."
                                + " Upgrade all members, then run 'concord upgrade finish'")
                : failure;
    }

    /** Returns the server's own words in a refusal; empty if there are none. */
    private static String detailOf(String subject, RefusedException refused) {
        var head = subject + " was refused: " + refused.code() + ": ";
        var message = String.valueOf(refused.getMessage());
        return message.startsWith(head) ? message.substring(head.length()) : "";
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
