package io.concord.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.concord.cache.cluster.Exceptions;
import io.concord.core.model.Author;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.protocol.watch.WatchFrame;
import io.concord.core.protocol.watch.WatchFrameWriter;
import io.concord.settings.ClientSettings;
import io.concord.settings.ClusterAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.logging.ConsoleHandler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A subscription over real HTTP, whose streams break. */
class WatchStreamTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Namespace USERS = new Namespace("users/of + all");

    private final RecordedObserver observer = new RecordedObserver();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final ConcurrentLinkedDeque<Stream> streams = new ConcurrentLinkedDeque<>();
    private final CountDownLatch ends = new CountDownLatch(1);
    private final ExecutorService executor = Executors.newCachedThreadPool();
    private HttpServer server = newServer();
    private HttpStoreConnection connection = connect(server);

    /** The answer to one request. */
    private interface Stream {
        void answer(HttpExchange exchange) throws IOException;
    }

    @BeforeEach
    void start() {
        server.createContext("/v1/watch", this::answer);
        server.setExecutor(executor);
        server.start();
    }

    @AfterEach
    void stop() {
        connection.close();
        ends.countDown();
        server.stop(0);
        executor.shutdownNow();
    }

    @Test
    void a_broken_stream_is_resumed_without_lost_or_repeated_events() {
        streams.add(broken(new WatchFrame.Progress(4), begun(5), deleted("a"), ended(5), begun(6), deleted("b")));
        streams.add(broken(new WatchFrame.Progress(5), begun(6), deleted("b"), deleted("c"), ended(6)));

        connection.watch(USERS, observer);

        await().atMost(TIMEOUT).until(() -> asked.size() >= 3);
        assertThat(observer.received())
                .containsExactly(
                        "begun 4", "commit 5", "DELETED a", "end 5", "commit 6", "DELETED b", "DELETED c", "end 6");
        assertThat(asked)
                .startsWith(
                        "namespace=users%2Fof%20%2B%20all&previous=true",
                        "namespace=users%2Fof%20%2B%20all&previous=true&from-revision=6",
                        "namespace=users%2Fof%20%2B%20all&previous=true&from-revision=7");
    }

    @Test
    void entries_before_a_change_are_requested_only_for_an_observer_that_wants_them() {
        observer.wantsPrevious(false);

        connection.watch(USERS, observer);

        await().atMost(TIMEOUT).until(() -> !asked.isEmpty());
        assertThat(asked).containsExactly("namespace=users%2Fof%20%2B%20all");
    }

    @Test
    void a_compacted_revision_is_reported_as_a_gap() {
        streams.add(broken(new WatchFrame.Progress(4)));
        streams.add(problem(410, "compacted"));
        streams.add(broken(new WatchFrame.Progress(70), begun(71), deleted("a"), ended(71)));

        connection.watch(USERS, observer);

        await().atMost(TIMEOUT).until(() -> observer.received().contains("end 71"));
        assertThat(observer.received()).containsExactly("begun 4", "gap 70", "commit 71", "DELETED a", "end 71");
        assertThat(asked.get(2)).doesNotContain("from-revision");
    }

    @Test
    void a_watch_is_retried_while_the_server_fails_and_the_log_has_one_warning() {
        streams.add(problem(503, "unavailable"));
        streams.add(broken());
        streams.add(exchange -> respond(exchange, 200, "text/html", "<html>"));
        streams.add(problem(503, "unavailable"));
        streams.add(broken(new WatchFrame.Progress(4)));
        var messages = new CopyOnWriteArrayList<String>();
        var log = Logger.getLogger(WatchStream.class.getName());
        var handler = new ConsoleHandler() {
            @Override
            public void publish(LogRecord entry) {
                messages.add(entry.getMessage());
            }
        };
        log.addHandler(handler);

        connection.watch(USERS, observer);

        try {
            await().atMost(TIMEOUT).until(() -> observer.received().contains("begun 4"));
        } finally {
            log.removeHandler(handler);
        }
        assertThat(observer.received()).containsExactly("begun 4");
        assertThat(messages).hasSize(2);
        assertThat(messages.get(0))
                .startsWith("the watch of '" + USERS + "' is interrupted")
                .contains("text/html");
        assertThat(messages.get(1)).isEqualTo("the watch of '" + USERS + "' continues");
    }

    @Test
    void a_refusal_ends_the_subscription() {
        streams.add(problem(403, "forbidden"));

        connection.watch(USERS, observer);

        await().atMost(TIMEOUT).until(() -> !observer.received().isEmpty());
        assertThat(observer.received()).singleElement().asString().contains("failed", "forbidden: as planned");
        assertThat(asked).hasSize(1);
    }

    @Test
    void a_closed_subscription_reports_nothing_more_and_its_thread_ends() {
        streams.add(open(new WatchFrame.Progress(4)));
        var subscription = connection.watch(USERS, observer);
        await().atMost(TIMEOUT).until(() -> observer.received().contains("begun 4"));

        subscription.close();
        subscription.close();

        await().atMost(TIMEOUT)
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().contains("-watch-")));
        assertThat(observer.received()).containsExactly("begun 4");
        assertThat(asked).hasSize(1);
    }

    private void answer(HttpExchange exchange) throws IOException {
        asked.add(exchange.getRequestURI().getRawQuery());
        var stream = streams.poll();
        try {
            (stream == null ? open() : stream).answer(exchange);
        } finally {
            exchange.close();
        }
    }

    private static Stream broken(WatchFrame... frames) {
        return exchange -> write(exchange, frames);
    }

    private Stream open(WatchFrame... frames) {
        return exchange -> {
            write(exchange, frames);
            try {
                assertThat(ends.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        };
    }

    private static void write(HttpExchange exchange, WatchFrame... frames) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", WatchFrameWriter.MEDIA_TYPE);
        exchange.sendResponseHeaders(200, 0);
        var writer = new WatchFrameWriter(exchange.getResponseBody());
        for (var frame : frames) {
            writer.write(frame);
        }
        exchange.getResponseBody().flush();
    }

    private static Stream problem(int status, String code) {
        return exchange -> respond(
                exchange, status, "application/problem+json", "{\"code\":\"" + code + "\",\"detail\":\"as planned\"}");
    }

    private static void respond(HttpExchange exchange, int status, String type, String body) throws IOException {
        var bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    private static HttpServer newServer() {
        try {
            return HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static HttpStoreConnection connect(HttpServer server) {
        return HttpStoreConnection.open(
                ClientSettings.of(new ClusterAddress(List.of(
                        URI.create("http://127.0.0.1:" + server.getAddress().getPort())))),
                Exceptions::of);
    }

    private static WatchFrame begun(long revision) {
        return new WatchFrame.CommitBegun(
                revision, FakeStore.TIME_MILLIS, new Author("https://issuer.example", "alice"));
    }

    private static WatchFrame deleted(String key) {
        return new WatchFrame.Deleted(new Key(key), Optional.empty(), false);
    }

    private static WatchFrame ended(long revision) {
        return new WatchFrame.CommitEnded(revision);
    }
}
