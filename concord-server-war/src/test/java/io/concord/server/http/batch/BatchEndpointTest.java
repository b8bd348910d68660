package io.concord.server.http.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.model.EntryName;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.model.RequestId;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import io.concord.core.protocol.batch.BatchCodec;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.BatchOutcome;
import io.concord.core.protocol.batch.BatchRequest;
import io.concord.server.http.problems.Problem;
import io.concord.server.http.requests.FakeExchange;
import io.concord.server.service.rate.RateSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the work of the endpoint around a batch, which filters do for JAX-RS. The tests of the service cover the operations. */
class BatchEndpointTest {
    private static final String PATH = "/v1/batch";
    private static final byte[] NONE = {};
    private static final int BYTES_MAX = EndpointNode.BYTES_MAX;
    private static final int REQUESTS_MAX = 10;
    private static final int BYTES_A_SECOND_MAX = 600;

    private final EndpointNode node;

    BatchEndpointTest() throws IOException {
        this.node = EndpointNode.start(Path.of("target/batch-endpoint-test").toAbsolutePath());
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {PATH, PATH + "/"})
    void a_batch_is_answered_and_counted(String path) throws IOException {
        var exchange = batch(path, gets(2));

        serve(exchange);

        assertThat(exchange.status()).isEqualTo(200);
        assertThat(exchange.contentType()).isEqualTo(BatchCodec.MEDIA_TYPE);
        assertThat(exchange.contentLength()).isEqualTo(exchange.body().length);
        assertThat(BatchCodec.decodeResponse(exchange.body()).replies())
                .hasSize(2)
                .allSatisfy(reply -> assertThat(reply.outcome()).isInstanceOf(DataOutcome.Found.class));
        assertThat(exchange.completions()).isOne();
        assertThat(node.finished()).containsExactly("POST " + path + " execute ok");
    }

    @Test
    void an_empty_batch_is_answered() {
        var exchange = batch(PATH, gets(0));

        serve(exchange);

        assertThat(exchange.status()).isEqualTo(200);
        assertThat(exchange.completions()).isOne();
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /v1/batch, none, 405, method-not-allowed",
        "HEAD, /v1/batch, none, 405, method-not-allowed",
        "POST, /v1/b%61tch, none, 404, not-found",
        "POST, /v1/batch;a=b, none, 400, invalid-request",
        "POST, /v1/batch, execute, 415, unsupported-media-type"
    })
    void a_request_that_is_not_a_batch_gets_a_problem_document_and_is_counted(
            String method, String path, String operation, int status, String code) {
        var exchange = new FakeExchange(method, path, gets(1));

        serve(exchange);

        assertRefused(exchange, status, code);
        assertThat(node.finished()).containsExactly(method + " " + path + " " + operation + " " + code);
    }

    @Test
    void the_allow_header_names_the_supported_methods() {
        var options = new FakeExchange("OPTIONS", PATH, NONE);
        var put = new FakeExchange("PUT", PATH, NONE);

        serve(options);
        serve(put);

        assertThat(options.status()).isEqualTo(200);
        assertThat(options.text()).isEqualTo("POST, OPTIONS");
        assertThat(options.header("Allow")).isEqualTo("POST, OPTIONS");
        assertThat(put.header("Allow")).isEqualTo("POST, OPTIONS");
    }

    @Test
    void a_compressed_too_large_truncated_or_malformed_body_is_refused() {
        var coded = batch(PATH, gets(1)).with("Content-Encoding", "gzip");
        var large = batch(PATH, new byte[BYTES_MAX + 1]);
        var largeInChunks = batch(PATH, new byte[BYTES_MAX + 1]).inChunks();
        var broken = batch(PATH, gets(1)).broken();
        var malformed = batch(PATH, new byte[] {9});

        List.of(coded, large, largeInChunks, broken, malformed).forEach(this::serve);

        assertRefused(coded, 415, "unsupported-media-type");
        assertRefused(large, 413, "too-large");
        assertThat(large.text()).contains("batch is 1001 bytes; the limit is 1000 (concord.limits.batch-bytes-max)");
        assertRefused(largeInChunks, 413, "too-large");
        assertThat(largeInChunks.text()).contains("batch is more than 1000 bytes");
        assertRefused(broken, 400, "invalid-request");
        assertRefused(malformed, 400, "invalid-request");
    }

    @Test
    void an_unknown_query_parameter_is_refused() {
        var exchange = batch(PATH, gets(1)).withQuery("tiemout=5s");

        serve(exchange);

        assertRefused(exchange, 400, "invalid-request");
        assertThat(exchange.text()).contains("'tiemout' is unknown; this request accepts: timeout");
    }

    @Test
    void a_write_is_refused_if_the_lock_of_the_fence_is_lost() throws IOException {
        var delete =
                new DataOperation.Delete(new EntryName(Namespace.DEFAULT, new Key("k")), Precondition.none(), false);
        var write = new BatchOperation.Write(new RequestId("r"), BatchOperation.Write.FIRST_UNKNOWN, delete);
        var body = BatchCodec.encode(new BatchRequest(List.of(write)));
        var lost = batch(PATH, body).with("Concord-Fence", "nightly;17");
        var malformed = batch(PATH, body).with("Concord-Fence", "nightly");

        serve(lost);
        serve(malformed);

        assertThat(BatchCodec.decodeResponse(lost.body()).replies())
                .extracting(reply -> ((BatchOutcome.Failed) reply.outcome()).code())
                .containsExactly("lock-lost");
        assertRefused(malformed, 400, "invalid-request");
    }

    @Test
    void a_request_is_completed_even_if_the_client_does_not_read_the_answer() {
        var exchange = batch(PATH, gets(1)).abandoned();

        serve(exchange);

        assertThat(exchange.body()).isEmpty();
        assertThat(exchange.completions()).isOne();
        assertThat(node.finished()).containsExactly("POST /v1/batch execute ok");
    }

    @Test
    void each_operation_counts_as_a_request_for_the_rate_limit() {
        var endpoint = endpoint(new RateSettings(1, 0, REQUESTS_MAX));

        serve(endpoint, batch(PATH, gets(REQUESTS_MAX)));

        assertLimited(endpoint);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_body_counts_for_the_rate_limit_with_and_without_a_length(boolean inChunks) {
        var endpoint = endpoint(new RateSettings(0, BYTES_A_SECOND_MAX, 1));
        var exchange = batch(PATH, new byte[BYTES_A_SECOND_MAX]);

        serve(endpoint, inChunks ? exchange.inChunks() : exchange);

        assertRefused(exchange, 400, "invalid-request");
        assertLimited(endpoint);
    }

    @Test
    void the_answer_counts_for_the_rate_limit() {
        var endpoint = endpoint(new RateSettings(0, BYTES_A_SECOND_MAX, 1));
        var exchanges = List.of(
                new FakeExchange("GET", PATH, NONE),
                new FakeExchange("GET", PATH, NONE),
                new FakeExchange("GET", PATH, NONE));

        exchanges.forEach(exchange -> serve(endpoint, exchange));

        assertThat(exchanges.stream()
                        .mapToInt(exchange -> exchange.body().length)
                        .sum())
                .isGreaterThan(BYTES_A_SECOND_MAX);
        assertLimited(endpoint);
    }

    @Test
    void a_subscriber_renews_above_the_rate_limit() throws IOException {
        var endpoint = endpoint(new RateSettings(1, 0, REQUESTS_MAX));
        serve(endpoint, batch(PATH, EndpointNode.subscription()));
        serve(endpoint, batch(PATH, gets(REQUESTS_MAX)));
        var renewal = batch(PATH, EndpointNode.renewal(1));
        var garbage = batch(PATH, new byte[] {1, 2, 3});

        serve(endpoint, renewal);
        serve(endpoint, garbage);

        assertThat(BatchCodec.decodeResponse(renewal.body()).replies().get(0).outcome())
                .isInstanceOfSatisfying(
                        BatchOutcome.Changed.class,
                        answer -> assertThat(answer.active()).isTrue());
        assertRefused(garbage, 429, "too-many-requests");
        assertLimited(endpoint);
    }

    private void assertLimited(BatchEndpoint endpoint) {
        var next = batch(PATH, gets(1));
        serve(endpoint, next);

        assertRefused(next, 429, "too-many-requests");
        assertThat(Long.parseLong(String.valueOf(next.header("Retry-After")))).isPositive();
        assertThat(node.finished()).last().isEqualTo("POST /v1/batch none too-many-requests");
    }

    private static void assertRefused(FakeExchange exchange, int status, String code) {
        assertThat(exchange.status()).isEqualTo(status);
        assertThat(exchange.contentType()).isEqualTo(Problem.CONTENT_TYPE);
        assertThat(exchange.header("Cache-Control")).isEqualTo("no-store");
        assertThat(exchange.text()).contains("\"code\":\"" + code + "\"");
        assertThat(exchange.completions()).isZero();
    }

    private static FakeExchange batch(String path, byte[] body) {
        return new FakeExchange("POST", path, body).with("Content-Type", BatchCodec.MEDIA_TYPE);
    }

    private static byte[] gets(int count) {
        BatchOperation get = new BatchOperation.Get(new EntryName(Namespace.DEFAULT, new Key("k")), false);
        return BatchCodec.encode(new BatchRequest(Collections.nCopies(count, get)));
    }

    private void serve(FakeExchange exchange) {
        serve(endpoint(RateSettings.NONE), exchange);
    }

    private static void serve(BatchEndpoint endpoint, FakeExchange exchange) {
        endpoint.service(exchange.request(), exchange.response());
    }

    // Justification: no container injects the fields here.
    @SuppressWarnings("UnnecessaryAssignment")
    private BatchEndpoint endpoint(RateSettings rates) {
        var endpoint = new BatchEndpoint();
        endpoint.store = node.store();
        endpoint.config = node.config();
        endpoint.batches = node.batches();
        endpoint.calls = node.calls(rates);
        return endpoint;
    }
}
