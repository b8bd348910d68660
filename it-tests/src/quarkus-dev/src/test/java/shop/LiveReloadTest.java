package shop;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.QuarkusDevModeTest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class LiveReloadTest {
    @RegisterExtension
    static final QuarkusDevModeTest APPLICATION = new QuarkusDevModeTest()
            .withApplicationRoot(jar -> jar.addClass(Greetings.class).addAsResource("application.properties"));

    @Test
    void a_live_reload_keeps_caching_and_ends_the_threads_of_the_client() throws IOException {
        greeting();
        for (int round = 1; round <= 3; round++) {
            var text = "hello" + round;
            var threads = clientThreads();
            assertTrue(threads.size() > 0);

            APPLICATION.modifySourceFile(Greetings.class, source -> source.replaceAll("hello\\d", text));

            assertTrue(greeting().startsWith(text));
            assertEquals(greeting(), greeting());
            await().untilAsserted(() -> assertEquals(
                    List.of(), threads.stream().filter(Thread::isAlive).toList()));
        }
    }

    @Test
    void the_dev_ui_lists_and_clears_the_caches() throws Exception {
        var first = greeting();

        var listed = askDevUi("getAll", "{}");
        askDevUi("clear", "{\"name\":\"greetings\"}");

        assertTrue(listed.replaceAll("\\s", "").contains("\"name\":\"greetings\",\"size\":1"), listed);
        assertNotEquals(first, greeting());
    }

    private static String askDevUi(String method, String parameters) throws Exception {
        var answer = new CompletableFuture<String>();
        var address = "ws://localhost:" + System.getProperty("quarkus.http.port") + "/q/dev-ui/json-rpc-ws";
        var socket = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(URI.create(address), new WebSocket.Listener() {
                    @Override
                    public CompletionStage<?> onText(WebSocket from, CharSequence text, boolean isLast) {
                        answer.complete(text.toString());
                        return null;
                    }
                })
                .join();
        try {
            socket.sendText(
                    "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"quarkus-cache_%s\",\"params\":%s}".formatted(method, parameters), true);
            return answer.get(1, TimeUnit.MINUTES);
        } finally {
            socket.abort();
        }
    }

    private static List<Thread> clientThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("concord-")
                        && !thread.getName().startsWith("concord-embedded-")
                        && !String.valueOf(thread.getContextClassLoader()).contains("ServerClassLoader"))
                .toList();
    }

    private static String greeting() throws IOException {
        try (var answer = URI.create("http://localhost:" + System.getProperty("quarkus.http.port") + "/greeting")
                .toURL()
                .openStream()) {
            return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
