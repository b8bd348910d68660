package io.concord.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The answers of releases without history, in their own words, and refusals that only look like them. */
class OlderServerTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            404 | not-found          | no such path; entries are at /v1/kv/{key}                         | server-too-old
            400 | invalid-request    | query parameter 'search' is unknown; this request accepts: prefix | server-too-old
            400 | invalid-request    | query parameter 'search' is not known here; known: prefix         | server-too-old
            404 | not-found          | the history has no such change of 'no such path'                  | not-found
            409 | upgrade-unfinished | history, undo, import, copy and move need format level 2          | upgrade-unfinished
            """)
    void a_refusal_says_whether_the_server_is_too_old(int status, String code, String detail, String expected)
            throws IOException {
        var problem =
                "{\"code\":\"%s\",\"detail\":\"%s\"}".formatted(code, detail).getBytes(StandardCharsets.UTF_8);
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(status, problem.length);
            exchange.getResponseBody().write(problem);
            exchange.close();
        });
        server.start();

        try (var concord = Concord.builder()
                .endpoints("http://localhost:" + server.getAddress().getPort())
                .token("token")
                .connect()) {
            List<ThrowingCallable> calls = List.of(
                    () -> concord.history().undo("no such path"),
                    () -> concord.history().versions("config/a").iterator(),
                    () -> concord.entries().search("", "text").iterator());
            calls.forEach(call -> assertThatExceptionOfType(RefusedException.class)
                    .isThrownBy(call)
                    .satisfies(refused -> assertThat(refused.code()).isEqualTo(expected)));
        } finally {
            server.stop(0);
        }
    }
}
