package io.concord.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.transport.Request;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests to several endpoints, some of which hang, close the connection, or are not Concord. */
@Tag("wide")
class FailoverTest {
    private static final String UNAVAILABLE =
            "{\"code\":\"cluster-not-ready\",\"effect\":\"unavailable\",\"detail\":\"the cluster has no leader\"}";
    private static final String TIMEOUT =
            "{\"code\":\"timeout\",\"effect\":\"indeterminate\",\"detail\":\"no majority has it yet\"}";

    private static final String TOO_MANY =
            "{\"code\":\"too-many-requests\",\"effect\":\"unavailable\",\"detail\":\"20 requests a second\"}";

    private static final String UNAUTHORIZED =
            "{\"code\":\"unauthorized\",\"effect\":\"refused\",\"detail\":\"the token was not accepted\"}";

    private static final String FORBIDDEN =
            "{\"code\":\"forbidden\",\"effect\":\"refused\",\"detail\":\"no rule lets 'ci' write\"}";

    private final FakeEndpoints endpoints = new FakeEndpoints();
    private final CountDownLatch over = new CountDownLatch(1);

    @AfterEach
    void stop() {
        over.countDown();
        endpoints.close();
    }

    private static RemoteCluster cluster(URI... endpoints) {
        return cluster(Duration.ofSeconds(2), endpoints);
    }

    /** Returns a cluster with a short timeout, for requests that cannot succeed. */
    private static RemoteCluster hopeless(URI... endpoints) {
        return cluster(Duration.ofSeconds(1), endpoints);
    }

    private static RemoteCluster cluster(Duration timeout, URI... endpoints) {
        return new RemoteCluster(new Access(List.of(endpoints), Optional.of("to.ken"), Optional.empty(), timeout));
    }

    @Test
    void an_endpoint_that_never_answers_leaves_time_for_the_others() throws IOException {
        var cluster = cluster(endpoints.silent(), endpoints.silent(), endpoints.answering(200, "bytes"));

        assertThat(cluster.send(Request.get("/v1/x")).text()).isEqualTo("bytes");
        try (var body = cluster.open(Request.get("/v1/x")).body()) {
            assertThat(body.readAllBytes()).asString(StandardCharsets.UTF_8).isEqualTo("bytes");
        }
    }

    /** The clock or the key of that endpoint is wrong. */
    @Test
    void the_next_endpoint_is_asked_if_one_refuses_a_valid_token() {
        var cluster = cluster(endpoints.answering(401, UNAUTHORIZED), endpoints.answering(200, "bytes"));

        assertThat(cluster.send(Request.get("/v1/x")).text()).isEqualTo("bytes");
    }

    /** The others may have an election or be starting. */
    @Test
    void a_token_that_one_endpoint_refuses_is_sent_again_until_another_serves() {
        var asked = new AtomicInteger();
        var elected = endpoints.open(exchange -> {
            boolean isFirst = asked.incrementAndGet() == 1;
            FakeEndpoints.answer(exchange, isFirst ? 503 : 200, isFirst ? UNAVAILABLE : "bytes");
        });
        var wrong = endpoints.answering(401, UNAUTHORIZED);

        assertThat(cluster(elected, wrong).send(Request.get("/v1/x")).text()).isEqualTo("bytes");
        assertThatThrownBy(() ->
                        hopeless(wrong, endpoints.answering(503, UNAVAILABLE)).send(Request.get("/v1/x")))
                .isInstanceOfSatisfying(
                        CommandFailure.class,
                        failure -> assertThat(failure.exitCode()).isEqualTo(ExitCodes.UNAVAILABLE))
                .hasMessageContainingAll("within 1 s", "the token was not accepted", "the cluster has no leader");
    }

    @Test
    void a_token_that_most_endpoints_refuse_fails_at_once_if_the_others_are_down() {
        var asked = cluster(
                Duration.ofMinutes(5),
                endpoints.answering(401, UNAUTHORIZED),
                FakeEndpoints.closedPort(),
                endpoints.answering(401, UNAUTHORIZED));

        assertThat(exitCode(() -> asked.send(Request.get("/v1/x")))).isEqualTo(ExitCodes.REFUSED);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void a_token_that_most_endpoints_refuse_is_refused_although_another_never_answers(int place) {
        var all = new ArrayList<>(
                List.of(endpoints.answering(401, UNAUTHORIZED), endpoints.answering(401, UNAUTHORIZED)));
        all.add(place, endpoints.silent());

        assertThat(exitCode(() -> cluster(all.toArray(URI[]::new)).send(Request.get("/v1/x"))))
                .isEqualTo(ExitCodes.REFUSED);
    }

    @Test
    void a_token_that_every_endpoint_refuses_fails_at_once() {
        var refusing = endpoints.answering(401, UNAUTHORIZED);

        assertThatThrownBy(
                        () -> cluster(Duration.ofMinutes(5), refusing, refusing).send(Request.get("/v1/x")))
                .isInstanceOfSatisfying(
                        CommandFailure.class,
                        failure -> assertThat(failure.exitCode()).isEqualTo(ExitCodes.REFUSED))
                .hasMessageContaining("the token was not accepted");
    }

    @Test
    void an_endpoint_that_never_answers_leaves_time_for_an_election_of_the_others() {
        var elections = new AtomicInteger(1);
        var node = endpoints.open(exchange -> FakeEndpoints.answer(
                exchange, elections.getAndDecrement() > 0 ? 503 : 200, elections.get() >= 0 ? UNAVAILABLE : "{}"));

        assertThat(cluster(node, endpoints.silent()).send(Request.get("/v1/x")).endpoint())
                .isEqualTo(node);
    }

    @Test
    void without_any_answer_a_read_is_unavailable_and_a_write_is_indeterminate() {
        var cluster = cluster(Duration.ofMillis(300), endpoints.silent(), endpoints.silent());

        assertThat(exitCode(() -> cluster.open(Request.get("/v1/x")))).isEqualTo(ExitCodes.UNAVAILABLE);
        assertThat(exitCode(() -> cluster.send(Request.get("/v1/x")))).isEqualTo(ExitCodes.UNAVAILABLE);
        assertThat(exitCode(() -> cluster.send(Request.put("/v1/x")))).isEqualTo(ExitCodes.INDETERMINATE);
    }

    @Test
    void an_incomplete_answer_counts_as_no_answer() throws IOException {
        var impatient = new RemoteCluster(
                new Access(List.of(stalling()), Optional.empty(), Optional.empty(), Duration.ofSeconds(2)),
                Duration.ofMillis(100));

        assertThat(exitCode(() -> hopeless(stalling()).send(Request.get("/v1/x"))))
                .isEqualTo(ExitCodes.UNAVAILABLE);
        try (var body = impatient.open(Request.get("/v1/x")).body()) {
            assertThatThrownBy(body::readAllBytes)
                    .isInstanceOf(HttpTimeoutException.class)
                    .hasMessageContaining("no data");
        }
    }

    @Test
    void a_lost_stream_continues_at_another_endpoint() {
        var first = endpoints.answering(200, "first");
        var second = endpoints.answering(200, "second");
        var cluster = cluster(first, second);

        assertThat(cluster.openAfter(first.resolve("/v1/x"), Request.get("/v1/x"))
                        .uri())
                .hasPort(second.getPort());
        assertThat(cluster.openAfter(second.resolve("/v1/x"), Request.get("/v1/x"))
                        .uri())
                .hasPort(first.getPort());
    }

    @Test
    void endpoints_that_differ_only_in_their_paths_are_told_apart() {
        var gateway = endpoints.answering(200, "{}");
        var cluster = cluster(gateway.resolve("/n1/"), gateway.resolve("/n10"), gateway);

        assertThat(cluster.send(Request.get("/v1/x")).endpoint()).isEqualTo(gateway.resolve("/n1"));
        assertThat(cluster.openAfter(gateway.resolve("/n1/v1/x"), Request.get("/v1/x"))
                        .uri())
                .hasPath("/n10/v1/x");
        assertThat(cluster.openAfter(gateway.resolve("/n10/v1/x"), Request.get("/v1/x"))
                        .uri())
                .hasPath("/v1/x");
    }

    @ParameterizedTest
    @ValueSource(ints = {301, 404, 502, 503})
    void the_next_endpoint_is_asked_after_an_answer_that_is_not_from_concord(int status) {
        var answer = cluster(endpoints.answering(status, "<html>"), endpoints.answering(200, "{}"))
                .send(Request.put("/v1/x"));

        assertThat(answer.text()).isEqualTo("{}");
    }

    /** As a proxy answers that wants a login, or has nothing else to say. An entry can be a page, too. */
    @ParameterizedTest
    @ValueSource(strings = {"text/html; charset=utf-8", "text/plain"})
    void a_web_page_is_a_success_only_if_it_is_an_entry(String type) {
        var page = page(type, false);

        assertThat(cluster(page, endpoints.answering(200, "{}"))
                        .send(Request.put("/v1/x"))
                        .text())
                .isEqualTo("{}");
        assertThat(exitCode(() -> cluster(Duration.ofMillis(300), page).open(Request.get("/v1/x"))))
                .isEqualTo(ExitCodes.UNAVAILABLE);
        assertThat(cluster(page(type, true)).send(Request.get("/v1/x")).text()).isEqualTo("<html>");
    }

    @Test
    void a_stream_of_events_is_a_success() {
        assertThat(cluster(page("text/event-stream", false)).open(Request.get("/v1/watch")))
                .isNotNull();
    }

    private URI page(String type, boolean isEntry) {
        return endpoints.open(exchange -> {
            exchange.getResponseHeaders().add("Content-Type", type);
            if (isEntry) {
                exchange.getResponseHeaders().add("Concord-Revision", "7");
            }
            FakeEndpoints.answer(exchange, 200, "<html>");
        });
    }

    @ParameterizedTest
    @CsvSource({
        "301, https://kv.example/",
        "403, refused the request",
        "413, a proxy does not accept a body of this size"
    })
    void a_refusal_by_a_proxy_is_reported_at_once_with_its_status(int status, String words) {
        var proxy = endpoints.open(exchange -> {
            exchange.getResponseHeaders().add("Location", "https://kv.example/");
            FakeEndpoints.answer(exchange, status, "<html>");
        });

        assertThatThrownBy(() -> cluster(Duration.ofMinutes(5), proxy, proxy).send(Request.put("/v1/x")))
                .isInstanceOfSatisfying(
                        CommandFailure.class,
                        failure -> assertThat(failure.exitCode()).isEqualTo(ExitCodes.REFUSED))
                .hasMessageContainingAll(proxy.toString(), "status " + status, words);
    }

    @Test
    void a_request_beyond_the_rate_limit_is_repeated_after_the_time_in_retry_after() {
        var asked = new ArrayList<Long>();
        var busy = endpoints.open(exchange -> {
            asked.add(System.nanoTime());
            exchange.getResponseHeaders().add("Retry-After", "1");
            FakeEndpoints.answer(exchange, asked.size() == 1 ? 429 : 200, asked.size() == 1 ? TOO_MANY : "{}");
        });

        cluster(Duration.ofMinutes(1), busy).send(Request.get("/v1/x"));

        assertThat(asked).hasSize(2);
        assertThat(Duration.ofNanos(asked.get(1) - asked.get(0))).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void a_write_without_an_answer_from_concord_is_indeterminate_only_after_a_gateway_error() {
        var container = cluster(endpoints.answering(404, "<html>"));
        var proxy = hopeless(endpoints.answering(502, "<html>"));

        assertThat(exitCode(() -> container.send(Request.put("/v1/x")))).isEqualTo(ExitCodes.UNAVAILABLE);
        assertThat(exitCode(() -> proxy.send(Request.put("/v1/x")))).isEqualTo(ExitCodes.INDETERMINATE);
        assertThat(exitCode(() -> proxy.send(Request.get("/v1/x")))).isEqualTo(ExitCodes.UNAVAILABLE);
    }

    @Test
    void a_write_without_a_request_id_is_not_repeated_if_it_may_have_happened() {
        var heard = new AtomicInteger();
        var lost = endpoints.open(exchange -> heard.incrementAndGet());
        var cluster = cluster(endpoints.answering(503, UNAVAILABLE), lost);

        assertThat(exitCode(() -> cluster.sendUnnamed(Request.post("/v1/x")))).isEqualTo(ExitCodes.INDETERMINATE);
        assertThat(heard).hasValue(1);
    }

    @Test
    void a_write_with_an_unknown_outcome_is_repeated_with_its_request_id() {
        var ids = Collections.synchronizedList(new ArrayList<String>());
        var node = endpoints.open(exchange -> {
            ids.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
            FakeEndpoints.answer(exchange, ids.size() == 1 ? 504 : 200, ids.size() == 1 ? TIMEOUT : "{}");
        });

        assertThat(cluster(node).send(Request.post("/v1/x").named("jobs-7")).text())
                .isEqualTo("{}");

        assertThat(ids).containsExactly("jobs-7", "jobs-7");
    }

    @Test
    void the_message_about_an_unknown_outcome_contains_the_request_id() {
        var cluster = hopeless(endpoints.answering(504, TIMEOUT));

        assertThatThrownBy(() -> cluster.send(Request.post("/v1/x").named("jobs-7")))
                .hasMessageContaining("the request may have been carried out; its request id is jobs-7")
                .hasMessageContaining("no majority has it yet")
                .asInstanceOf(InstanceOfAssertFactories.type(CommandFailure.class))
                .extracting(CommandFailure::exitCode)
                .isEqualTo(ExitCodes.INDETERMINATE);
    }

    @Test
    void a_refused_retry_leaves_the_outcome_of_the_first_attempt_unknown() {
        var heard = new AtomicInteger();
        var node = endpoints.open(exchange -> {
            var first = heard.incrementAndGet() == 1;
            FakeEndpoints.answer(exchange, first ? 504 : 403, first ? TIMEOUT : FORBIDDEN);
        });

        assertThatThrownBy(() -> cluster(node).send(Request.post("/v1/x").named("jobs-7")))
                .hasMessageContaining("an earlier attempt may have been carried out; its request id is jobs-7")
                .hasMessageContaining("no rule lets 'ci'")
                .asInstanceOf(InstanceOfAssertFactories.type(CommandFailure.class))
                .extracting(CommandFailure::exitCode)
                .isEqualTo(ExitCodes.INDETERMINATE);
    }

    @Test
    void an_interrupted_write_is_indeterminate() {
        var caller = Thread.currentThread();
        var cluster = cluster(Duration.ofMinutes(5), endpoints.open(exchange -> caller.interrupt()));

        var failure = catchThrowableOfType(
                CommandFailure.class, () -> cluster.send(Request.put("/v1/x").named("jobs-7")));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(failure.exitCode()).isEqualTo(ExitCodes.INDETERMINATE);
        assertThat(failure).hasMessageContainingAll("interrupted", "jobs-7");
    }

    @Test
    void a_request_fails_at_once_if_retry_after_is_beyond_the_timeout() {
        var busy = endpoints.open(exchange -> {
            exchange.getResponseHeaders().add("Retry-After", "7200");
            FakeEndpoints.answer(exchange, 429, TOO_MANY);
        });

        assertThat(exitCode(() -> cluster(Duration.ofHours(1), busy).send(Request.put("/v1/x"))))
                .isEqualTo(ExitCodes.UNAVAILABLE);
    }

    private static int exitCode(ThrowingCallable asked) {
        return catchThrowableOfType(CommandFailure.class, asked).exitCode();
    }

    /** Starts an endpoint that begins an answer and does not complete it before the test ends. */
    private URI stalling() {
        return endpoints.open(exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().flush();
            try {
                over.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }
}
