package io.concord.transport.websocket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandshakeTest {
    /** The key and the answer are the example of RFC 6455 §1.3. */
    private static final String KEY = "dGhlIHNhbXBsZSBub25jZQ==";

    private static final String HEADERS = "Upgrade: WebSocket\r\nConnection: keep-alive, Upgrade\r\n"
            + "Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n\r\n";

    @Test
    void the_answer_of_the_standard_is_accepted() {
        assertThatCode(() -> Handshake.check(answer(""), KEY)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({
        "Upgrade, h2c",
        "Connection, keep-alive",
        "Sec-WebSocket-Accept, HSmrc0sMlYUkAGmm5OPpG2HaGWk=",
        "Sec-WebSocket-Extensions, permessage-deflate",
        "Sec-WebSocket-Protocol, chat"
    })
    void an_answer_with_a_wrong_header_is_refused(String header, String value) {
        assertThatThrownBy(() -> Handshake.check(answer(header + ": " + value + "\r\n"), KEY))
                .isInstanceOf(ProtocolException.class)
                .hasMessageContaining(header + ": '" + value + "'");
    }

    @Test
    void tls_sends_a_host_name_without_a_dot() throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getByName("localhost"));
                var socket = new Socket()) {
            var hello = CompletableFuture.supplyAsync(() -> firstRecord(server));
            var handshake = new Handshake(ProxySelector.of(null), Optional.empty(), Duration.ofSeconds(20));
            var endpoint = URI.create("https://localhost:" + server.getLocalPort());

            assertThatThrownBy(() -> handshake.open(socket, endpoint, Optional.empty(), "*"))
                    .isInstanceOf(IOException.class);

            assertThat(hello.join()).contains("localhost");
        }
    }

    private static HttpHead answer(String firstHeader) {
        return new HttpHead("HTTP/1.1 101 Switching Protocols\r\n" + firstHeader + HEADERS);
    }

    /** Returns the first TLS record of a connection, which is not encrypted, and closes the connection. */
    private static String firstRecord(ServerSocket server) {
        try (var socket = server.accept()) {
            var in = new DataInputStream(socket.getInputStream());
            in.skipNBytes(3);
            return new String(in.readNBytes(in.readUnsignedShort()), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
