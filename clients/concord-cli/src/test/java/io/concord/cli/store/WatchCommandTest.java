package io.concord.cli.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.sun.net.httpserver.HttpExchange;
import io.concord.cli.Shell;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class WatchCommandTest {
    private static final List<String> ALL = List.of("3", "4", "5", "6");

    @RegisterExtension
    final Shell shell = new Shell();

    private final List<String> heard = Collections.synchronizedList(new ArrayList<>());

    /** Starts a node that sends some commits after the last one that the client has, and then half a commit. */
    private URI node(String name, int commits) {
        return shell.endpoints.open(exchange -> {
            var last = exchange.getRequestHeaders().getFirst("Last-Event-ID");
            heard.add(name + " after " + last);
            exchange.sendResponseHeaders(200, 0);
            int next = last == null ? 0 : ALL.indexOf(last) + 1;
            for (int sent = 0; sent < commits && next < ALL.size(); sent++, next++) {
                send(exchange, event(ALL.get(next)));
            }
            send(exchange, "id: 99\nevent: commit\ndata: {\"half");
        });
    }

    private static void send(HttpExchange exchange, String text) throws IOException {
        exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
        exchange.getResponseBody().flush();
    }

    private static String event(String revision) {
        return "id: " + revision + "\nevent: commit\ndata: {\"revision\":" + revision + ",\"events\":[]}\n\n";
    }

    @Test
    void the_watch_continues_at_another_node_and_prints_every_commit_once() {
        var first = node("n1", 2);
        var second = node("n2", 1);

        assertThat(shell.concord("watch --count 4 --output json", first, second))
                .as(shell.err.toString())
                .isZero();

        assertThat(shell.out.toString().lines())
                .containsExactlyElementsOf(ALL.stream()
                        .map(revision -> "{\"revision\":" + revision + ",\"events\":[]}")
                        .toList());
        assertThat(heard).containsExactly("n1 after null", "n2 after 4", "n1 after 5");
    }

    @Test
    void the_watch_ends_when_its_output_is_closed() {
        shell.given("put a 1", "put b 2", "put c 3");

        assertThat(shell.concordUntil(1, "watch --from-revision 1 --output json"))
                .isEqualTo(1);

        assertThat(shell.err.toString()).contains("the output could not be written completely");
        assertThat(shell.tap().requests()).hasSize(1);
    }

    @Test
    void the_watch_ends_after_the_requested_number_of_commits_even_if_the_node_stays_silent() {
        // A progress event would end the silence.
        shell.settings.setting("concord.watch.progress-millis", "20000");
        shell.given("put a 1");

        assertTimeoutPreemptively(
                Duration.ofSeconds(10),
                () -> assertThat(shell.concord("watch --from-revision 1 --count 1 --output json"))
                        .isZero());
    }
}
