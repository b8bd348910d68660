package io.concord.transport;

import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.client.TransportFailure;
import io.concord.settings.ClientKey;
import io.concord.spi.Failures;
import io.concord.transport.token.NoTokenException;
import java.io.EOFException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.URI;

/** Describes exceptions of the HTTP client and names the setting that may help. */
final class Reasons {
    private Reasons() {}

    static String of(Throwable failure) {
        return NoTokenException.in(failure)
                .map(Throwable::getMessage)
                .orElseGet(() -> TransportFailure.of(failure).text(failure));
    }

    /**
     * Returns the answer for a request that was not sent. A refusal of the identity provider holds for all endpoints. An {@link Error} can
     * also come from the reading of the answer, so the outcome is then unknown.
     */
    static Answer notSent(Throwable failure) {
        return NoTokenException.in(failure).filter(NoTokenException::isRefusal).isPresent()
                ? new Answer.Refused(ErrorCode.UNAUTHORIZED.code(), of(failure), false)
                : new Answer.NotServed(of(failure), Failures.cause(failure) instanceof Error);
    }

    /** Returns the answer for an endpoint that gave none. */
    static Answer notServed(TransportFailure kind, Throwable failure, URI endpoint) {
        return new Answer.NotServed(kind.text(failure) + hint(kind, failure, endpoint), kind.maybeSent());
    }

    private static String hint(TransportFailure kind, Throwable failure, URI endpoint) {
        if (kind == TransportFailure.CERTIFICATE_UNTRUSTED) {
            return " (" + ClientKey.TRUSTSTORE.key() + " names the certificates to trust)";
        }
        if (kind == TransportFailure.NOT_ENCRYPTED) {
            return " (concord+http:// instead of concord://)";
        }
        return "https".equals(endpoint.getScheme()) && endsConnection(failure)
                ? " (if the server requires client certificates, " + ClientKey.KEYSTORE.key()
                        + " must name one that it trusts)"
                : "";
    }

    /**
     * Returns whether the connection broke as it does when a server requires a client certificate. Its TLS alert may get lost
     * when the connection ends.
     */
    private static boolean endsConnection(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            var message = String.valueOf(cause.getMessage());
            if (cause instanceof ConnectException) {
                return false;
            }
            if (cause instanceof EOFException
                    || cause instanceof SocketException
                    || message.contains("fatal alert")
                    || message.contains("received no bytes")) {
                return true;
            }
        }
        return false;
    }
}
