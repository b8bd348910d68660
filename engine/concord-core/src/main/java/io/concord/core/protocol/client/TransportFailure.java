package io.concord.core.protocol.client;

import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/** The reasons why the JDK's HTTP client got no answer, and whether the server may have received the request. */
public enum TransportFailure {
    NOT_SENT(false, "the request could not be sent"),
    UNKNOWN_NAME(false, "its host name cannot be resolved"),
    NOT_CONNECTED(false, "no connection: the machine is down, or a firewall drops the packets"),
    NOT_LISTENING(false, "no server listens at this address"),
    NOT_TUNNELLED(false, "no connection: the proxy does not lead to a server"),
    NOT_ANSWERED(true, "it accepts connections but does not answer"),
    NOT_ENCRYPTED(false, "it does not use TLS; try http:// instead of https://"),
    ENCRYPTED(false, "it requires TLS; use https:// instead of http://"),
    CERTIFICATE_EXPIRED(false, "its certificate has expired; renew it, or check the clock of this machine"),
    CERTIFICATE_NOT_YET_VALID(false, "its certificate is not valid yet; check the clocks of both machines"),
    CERTIFICATE_OF_ANOTHER_NAME(false, "its certificate was issued for another host name"),
    CERTIFICATE_UNTRUSTED(false, "its certificate is not trusted by this client"),
    NOT_AGREED(false, "TLS failed"),
    BROKEN(true, "the connection broke");

    private final boolean maybeSent;
    private final String text;

    TransportFailure(boolean maybeSent, String text) {
        this.maybeSent = maybeSent;
        this.text = text;
    }

    /** Returns whether the server may have received the request. */
    public boolean maybeSent() {
        return maybeSent;
    }

    /** Returns whether the server answers, but its TLS does not fit the client's settings. Waiting does not mend that. */
    public boolean isMismatch() {
        return switch (this) {
            case NOT_ENCRYPTED, ENCRYPTED, CERTIFICATE_EXPIRED, CERTIFICATE_OF_ANOTHER_NAME, CERTIFICATE_UNTRUSTED ->
                true;
            default -> false;
        };
    }

    /** Classifies an exception of the HTTP client, which may be wrapped in others. */
    public static TransportFailure of(Throwable failure) {
        if (has(failure, UnresolvedAddressException.class)) {
            return UNKNOWN_NAME;
        }
        // The HTTP client refused the request, or is closed. A NumberFormatException means something else: it could not
        // read an
        // answer.
        if (has(failure, IllegalArgumentException.class) && !has(failure, NumberFormatException.class)) {
            return NOT_SENT;
        }
        if (has(failure, HttpConnectTimeoutException.class)) {
            return NOT_CONNECTED;
        }
        if (has(failure, ConnectException.class)) {
            return NOT_LISTENING;
        }
        // The JDK reports only in its message that a proxy has refused CONNECT.
        if (messageContains(failure, "tunnel failed")) {
            return NOT_TUNNELLED;
        }
        if (has(failure, HttpTimeoutException.class) || has(failure, CancellationException.class)) {
            return NOT_ANSWERED;
        }
        return has(failure, SSLException.class) ? ofTls(failure) : BROKEN;
    }

    /**
     * Like {@link #of(Throwable)}, but also recognises plain HTTP to a port with TLS. If the connection to an {@code http}
     * endpoint broke, connects to it once more to find out, which can take two seconds.
     */
    public static TransportFailure of(Throwable failure, URI endpoint) {
        var kind = of(failure);
        return kind == BROKEN && "http".equals(endpoint.getScheme()) && TlsProbe.speaksTls(endpoint) ? ENCRYPTED : kind;
    }

    /** Describes the failure for people, with details from the exception where they help. */
    public String text(Throwable failure) {
        return switch (this) {
            case NOT_SENT, NOT_TUNNELLED, CERTIFICATE_OF_ANOTHER_NAME, CERTIFICATE_UNTRUSTED, NOT_AGREED, BROKEN ->
                text + detail(failure);
            default -> text;
        };
    }

    private static TransportFailure ofTls(Throwable failure) {
        if (has(failure, CertificateExpiredException.class)) {
            return CERTIFICATE_EXPIRED;
        }
        if (has(failure, CertificateNotYetValidException.class)) {
            return CERTIFICATE_NOT_YET_VALID;
        }
        // The JDK reports these cases only in the text of its messages.
        if (messageContains(failure, "unrecognized ssl message")
                || messageContains(failure, "unsupported or unrecognized ssl")) {
            return NOT_ENCRYPTED;
        }
        if (messageContains(failure, "no subject alternative") || messageContains(failure, "no name matching")) {
            return CERTIFICATE_OF_ANOTHER_NAME;
        }
        if (has(failure, CertificateException.class)) {
            return CERTIFICATE_UNTRUSTED;
        }
        // After the handshake, an error of TLS is an ordinary break of the connection.
        return has(failure, SSLHandshakeException.class) ? NOT_AGREED : BROKEN;
    }

    /** Returns the message of the innermost cause, which is the most precise one. */
    private static String detail(Throwable failure) {
        return causes(failure)
                .map(Throwable::getMessage)
                .filter(Objects::nonNull)
                .reduce((outer, inner) -> inner)
                .map(message -> ": " + message)
                .orElse("");
    }

    private static boolean messageContains(Throwable failure, String words) {
        return causes(failure)
                .anyMatch(cause -> Optional.ofNullable(cause.getMessage())
                        .orElse("")
                        .toLowerCase(Locale.ROOT)
                        .contains(words));
    }

    private static boolean has(Throwable failure, Class<? extends Throwable> type) {
        return causes(failure).anyMatch(type::isInstance);
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }
}
