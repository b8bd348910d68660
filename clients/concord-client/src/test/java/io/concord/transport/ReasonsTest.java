package io.concord.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.protocol.client.TransportFailure;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.URI;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The reasons that are reported for an endpoint that did not serve. */
class ReasonsTest {
    private static final URI ENCRYPTED = URI.create("https://h1:9443");
    private static final URI PLAIN = URI.create("http://h1:9080");
    private static final String HINT = "concord.client.tls.keystore must name one";
    private static final String NO_ANSWER = "HTTP/1.1 header parser received no bytes";

    /** All exceptions of the JDK's client for a server that closes the connection because it wants a client certificate. */
    static Stream<Throwable> endsOfConnections() {
        return Stream.of(
                new SSLHandshakeException("Received fatal alert: bad_certificate"),
                new IOException(NO_ANSWER),
                new IOException(NO_ANSWER, new EOFException("EOF reached while reading")),
                new CompletionException(new IOException(NO_ANSWER, new SocketException("Connection reset"))),
                new SocketException("Connection reset"),
                new IOException("closed", new SocketException("Broken pipe")));
    }

    static Stream<Throwable> otherFailures() {
        return Stream.of(
                new ConnectException("Connection refused"),
                new IOException("no connection", new ConnectException("Connection refused")),
                new SSLHandshakeException("PKIX path building failed"));
    }

    @ParameterizedTest
    @MethodSource("endsOfConnections")
    void a_tls_connection_that_the_server_closes_suggests_a_client_certificate(Throwable failure) {
        assertThat(reason(failure, ENCRYPTED)).contains(HINT);
        assertThat(reason(failure, PLAIN)).doesNotContain(HINT);
    }

    @ParameterizedTest
    @MethodSource("otherFailures")
    void other_failures_do_not_suggest_a_client_certificate(Throwable failure) {
        assertThat(reason(failure, ENCRYPTED)).doesNotContain(HINT);
    }

    private static String reason(Throwable failure, URI endpoint) {
        var answer = Reasons.notServed(TransportFailure.of(failure), failure, endpoint);
        return ((Answer.NotServed) answer).reason();
    }
}
