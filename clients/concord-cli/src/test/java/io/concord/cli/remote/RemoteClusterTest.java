package io.concord.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.dev.keys.TestCertificates;
import io.concord.transport.Request;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RemoteClusterTest {
    private static final String UNAVAILABLE =
            "{\"code\":\"cluster-not-ready\",\"effect\":\"unavailable\",\"detail\":\"the cluster has no leader\"}";
    private static final String FORBIDDEN =
            "{\"code\":\"forbidden\",\"effect\":\"refused\",\"detail\":\"the token of 'bob' has no group\\nfor this\"}";

    private final FakeEndpoints endpoints = new FakeEndpoints();
    private final List<String> heard = Collections.synchronizedList(new ArrayList<>());

    @AfterEach
    void stop() {
        endpoints.close();
    }

    private URI server(Handler handler) throws IOException {
        return endpoints.open(exchange -> {
            heard.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().getFirst("Authorization") + " "
                    + exchange.getRequestHeaders().getFirst("Idempotency-Key") + " "
                    + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            handler.answer(exchange);
        });
    }

    private URI answering(int status, String body) throws IOException {
        return server(exchange -> {
            FakeEndpoints.answer(exchange, status, body);
        });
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
    void the_next_endpoint_is_asked_if_one_is_down_or_has_no_leader() throws IOException {
        var good = answering(200, "{\"a\":1}");

        var answer = cluster(FakeEndpoints.closedPort(), answering(503, UNAVAILABLE), good)
                .send(Request.get("/v1/x").with("q", "a b&c"));

        assertThat(answer.endpoint()).isEqualTo(good);
        assertThat(answer.json().asJsonObject().getInt("a")).isOne();
        assertThat(heard).allMatch(line -> line.startsWith("GET /v1/x?q=a%20b%26c Bearer to.ken null"));
    }

    /** As editors and shells of Windows save it. */
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_file_with_certificates_to_trust_may_begin_with_a_byte_order_mark(String charset, @TempDir Path directory)
            throws Exception {
        var authority = new TestCertificates("authority");
        var saved = "\ufeff" + authority.authority().replace("\n", "\r\n");
        var file = Files.write(directory.resolve("ca.pem"), saved.getBytes(Charset.forName(charset)));
        var node = endpoints.open(authority.client("CN=n1"), exchange -> FakeEndpoints.answer(exchange, 200, "{}"));
        var access = new Access(List.of(node), Optional.empty(), Optional.of(file), Duration.ofMinutes(1));

        var answer = new RemoteCluster(access).send(Request.get("/v1/x"));

        assertThat(answer.endpoint()).isEqualTo(node);
    }

    @Test
    void a_write_is_repeated_with_the_same_request_id_and_body() throws IOException {
        var lost = server(HttpExchange::close);

        cluster(lost, answering(200, "{}")).send(Request.put("/v1/x").json("{\"b\":2}"));

        assertThat(heard).hasSizeGreaterThanOrEqualTo(2);
        assertThat(heard.stream().distinct()).hasSize(1).allMatch(line -> line.endsWith("{\"b\":2}"));
        assertThat(heard.get(0)).doesNotContain("null");
    }

    @Test
    void a_write_without_an_answer_is_indeterminate() throws IOException {
        var cluster = hopeless(server(HttpExchange::close));
        var request = Request.post("/v1/x");

        assertThatThrownBy(() -> cluster.send(request))
                .hasMessageContaining("the request may have been carried out")
                .asInstanceOf(InstanceOfAssertFactories.type(CommandFailure.class))
                .extracting(CommandFailure::exitCode)
                .isEqualTo(ExitCodes.INDETERMINATE);
    }

    @Test
    void a_refusal_is_not_repeated_and_its_message_is_one_line() throws IOException {
        var cluster = cluster(answering(403, FORBIDDEN), answering(200, "{}"));

        assertThatThrownBy(() -> cluster.send(Request.get("/v1/x")))
                .hasMessage("the token of 'bob' has no group\\u{a}for this (forbidden, 403)")
                .asInstanceOf(InstanceOfAssertFactories.type(CommandFailure.class))
                .extracting(CommandFailure::exitCode)
                .isEqualTo(ExitCodes.REFUSED);
        assertThat(heard).hasSize(1);
    }

    @Test
    void a_missing_entry_has_its_own_exit_code() throws IOException {
        var cluster = cluster(
                answering(404, "{\"code\":\"not-found\",\"effect\":\"refused\",\"detail\":\"there is no entry 'k'\"}"));

        assertThatThrownBy(() -> cluster.send(Request.get("/v1/x")))
                .asInstanceOf(InstanceOfAssertFactories.type(CommandFailure.class))
                .extracting(CommandFailure::exitCode)
                .isEqualTo(ExitCodes.NOT_FOUND);
    }

    @Test
    void the_message_about_an_unreachable_cluster_lists_the_reason_of_each_endpoint() throws IOException {
        var first = FakeEndpoints.closedPort();
        var second = answering(503, UNAVAILABLE);
        var cluster = cluster(first, second);

        assertThatThrownBy(() -> cluster.send(Request.post("/v1/x")))
                .hasMessageContaining(first + ": no server listens at this address")
                .hasMessageContaining(second + ": the cluster has no leader")
                .hasMessageContaining("nothing has happened")
                .asInstanceOf(InstanceOfAssertFactories.type(CommandFailure.class))
                .extracting(CommandFailure::exitCode)
                .isEqualTo(ExitCodes.UNAVAILABLE);
    }

    @Test
    void an_answer_of_another_server_is_recognized() throws IOException {
        var page = cluster(answering(200, "<html>"));
        var refused = hopeless(answering(401, "<html>"));

        assertThatThrownBy(() -> page.send(Request.get("/v1/x")).json()).hasMessageContaining("right address");
        assertThatThrownBy(() -> refused.send(Request.get("/v1/x")))
                .hasMessageContaining("a proxy requires its own credentials");
    }

    @Test
    void a_dead_endpoint_delays_only_the_first_request() throws IOException {
        var dead = answering(503, UNAVAILABLE);
        var cluster = cluster(dead, answering(200, "{}"));

        cluster.send(Request.get("/v1/a"));
        cluster.send(Request.get("/v1/b"));

        assertThat(heard).filteredOn(request -> request.startsWith("GET /v1/a")).hasSize(2);
        assertThat(heard).filteredOn(request -> request.startsWith("GET /v1/b")).hasSize(1);
    }

    @Test
    void send_once_reports_the_failure_without_a_retry() throws IOException {
        var busy = answering(503, UNAVAILABLE);
        var cluster = cluster(busy);

        assertThatThrownBy(() -> cluster.sendOnce(busy, Request.get("/v1/x")))
                .hasMessage("the cluster has no leader (cluster-not-ready, 503)");
        assertThat(heard).hasSize(1);
        assertThatThrownBy(() -> cluster.sendOnce(FakeEndpoints.closedPort(), Request.get("/v1/x")))
                .hasMessage("no server listens at this address");
        assertThatThrownBy(() -> cluster.sendOnce(URI.create("http://no-such-host.invalid"), Request.get("/v1/x")))
                .hasMessage("its host name cannot be resolved");
        assertThat(cluster.sendOnce(answering(200, "{}"), Request.get("/v1/x")).text())
                .isEqualTo("{}");
    }

    @Test
    void a_response_can_be_streamed() throws IOException {
        try (var body = cluster(answering(503, UNAVAILABLE), answering(200, "bytes"))
                .open(Request.get("/v1/x"))
                .body()) {
            assertThat(body.readAllBytes()).asString(StandardCharsets.UTF_8).isEqualTo("bytes");
        }
    }

    /** Answers a request. */
    private interface Handler {
        void answer(HttpExchange exchange) throws IOException;
    }
}
