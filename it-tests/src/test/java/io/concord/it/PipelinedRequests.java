package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.keys.TokenGroup;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** The base of tests that send a request as raw bytes, followed by a second one on the same connection. */
abstract class PipelinedRequests {
    static final Pattern STATUS = Pattern.compile("^HTTP/1\\.1 \\d{3}", Pattern.MULTILINE);

    private final Host host;

    PipelinedRequests(Host host) {
        this.host = host;
    }

    final void refused(String request) throws IOException {
        var answer = answers(request);

        assertThat(answer).startsWith("HTTP/1.1 400");
        assertThat(STATUS.matcher(answer).results().count()).as(answer).isOne();
    }

    /** Sends the request and a second one that asks to close the connection. Returns everything that the server sends. */
    final String answers(String request) throws IOException {
        var endpoint = host.endpoint("n1");
        var next =
                "GET /v1/kv/smuggled HTTP/1.1\r\nHost: localhost\r\n" + authorization() + "Connection: close\r\n\r\n";
        try (var socket = new Socket(endpoint.getHost(), endpoint.getPort())) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream().write((request + next).getBytes(StandardCharsets.ISO_8859_1));
            var answer = new StringBuilder();
            var in = socket.getInputStream();
            try {
                for (var read = in.read(); read >= 0; read = in.read()) {
                    answer.append((char) read);
                }
            } catch (SocketException reset) {
                // Expected: the server closes the connection without reading the second request.
            }
            return answer.toString();
        }
    }

    final String authorization() {
        return "Authorization: Bearer " + host.token(TokenGroup.WRITER) + "\r\n";
    }
}
