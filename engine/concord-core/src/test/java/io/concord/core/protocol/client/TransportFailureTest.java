package io.concord.core.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests with exceptions as the JDK's HTTP client wraps them. */
class TransportFailureTest {
    static Stream<Arguments> failures() {
        return Stream.of(
                arguments(caused(new ConnectException(), new UnresolvedAddressException()), "UNKNOWN_NAME", false),
                arguments(
                        caused(new HttpConnectTimeoutException("timed out"), new ConnectException("timed out")),
                        "NOT_CONNECTED",
                        false),
                arguments(new ConnectException("Connection refused"), "NOT_LISTENING", false),
                arguments(new IOException("Tunnel failed, got: 502"), "NOT_TUNNELLED", false),
                arguments(new HttpTimeoutException("request timed out"), "NOT_ANSWERED", true),
                arguments(new IllegalArgumentException("unsupported URI"), "NOT_SENT", false),
                arguments(new NumberFormatException("For input string: \"x\""), "BROKEN", true),
                arguments(new SSLException("Unsupported or unrecognized SSL message"), "NOT_ENCRYPTED", false),
                arguments(untrusted(new CertificateExpiredException("NotAfter: …")), "CERTIFICATE_EXPIRED", false),
                arguments(
                        untrusted(new CertificateNotYetValidException("NotBefore: …")),
                        "CERTIFICATE_NOT_YET_VALID",
                        false),
                arguments(
                        untrusted(new CertificateException("No subject alternative names present")),
                        "CERTIFICATE_OF_ANOTHER_NAME",
                        false),
                arguments(
                        untrusted(new CertificateException("PKIX path building failed")),
                        "CERTIFICATE_UNTRUSTED",
                        false),
                arguments(new SSLHandshakeException("Received fatal alert: bad_certificate"), "NOT_AGREED", false),
                arguments(new SSLException("closing inbound before receiving peer's close_notify"), "BROKEN", true),
                arguments(caused(new IOException("received no bytes"), new EOFException("EOF")), "BROKEN", true));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void an_exception_tells_the_reason_and_whether_the_request_may_have_been_sent(
            Exception failure, TransportFailure kind, boolean maybeSent) {
        for (var thrown : new Throwable[] {failure, new CompletionException(failure)}) {
            assertThat(TransportFailure.of(thrown)).isEqualTo(kind);
        }
        assertThat(kind.maybeSent()).isEqualTo(maybeSent);
    }

    private static Exception untrusted(CertificateException reason) {
        return caused(new SSLHandshakeException(reason.getMessage()), reason);
    }

    private static Exception caused(Exception failure, Exception cause) {
        failure.initCause(cause);
        return failure;
    }
}
