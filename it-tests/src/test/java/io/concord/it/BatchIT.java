package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.keys.TokenGroup;
import io.concord.core.model.EntryName;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.model.RequestId;
import io.concord.core.model.Value;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Refusal;
import io.concord.core.operation.Reply;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.batch.BatchCodec;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.BatchOutcome;
import io.concord.core.protocol.batch.BatchRequest;
import io.concord.core.protocol.batch.BatchResponse;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests batches over HTTP: each operation has its own outcome, and a retry has no second effect. */
@OnBothHosts
class BatchIT {
    private static final String CLUSTER = "Concord-Cluster";

    private final Host host;

    BatchIT(Host host) {
        this.host = host;
    }

    @Test
    void every_operation_has_its_own_outcome_and_reads_see_the_writes() throws IOException {
        var response = execute(
                client("n2", TokenGroup.WRITER),
                new BatchOperation.Get(name("mixed"), false),
                write("mixed-1", put("mixed", "hello")),
                write("mixed-2", new DataOperation.Delete(name("mixed"), Precondition.absent(), true)),
                write("mixed-3", new DataOperation.KeepLease(999_999)));

        var outcomes = response.replies().stream().map(Reply::outcome).toList();
        assertThat(((DataOutcome.Found) outcomes.get(0)).entry())
                .hasValueSatisfying(
                        entry -> assertThat(entry.author().subject()).isEqualTo("alice"));
        assertThat(outcomes.get(1)).isInstanceOf(DataOutcome.Written.class);
        assertThat(((Refusal.PreconditionFailed) outcomes.get(2)).current()).isPresent();
        assertThat(((BatchOutcome.Failed) outcomes.get(3)).code()).isEqualTo(ErrorCode.LEASE_NOT_FOUND.code());
        assertThat(response.timeMillis()).isPositive();
    }

    @Test
    void an_entry_that_the_caller_has_is_not_sent_again() throws IOException {
        var keptOrNever = new DataOperation.Put(
                name("cached"),
                Value.of(new byte[] {1}, "text/plain"),
                Precondition.none(),
                Expiry.keptOr(Expiry.never()),
                false);
        var written = (DataOutcome.Written) outcome("n1", write("cached-1", keptOrNever));
        var ask = new BatchOperation.GetIfChanged(name("cached"), written.revision());

        var before = outcome("n2", ask);
        outcome("n3", write("cached-2", keptOrNever));
        var after = outcome("n2", ask);

        assertThat(before).isInstanceOf(BatchOutcome.Unchanged.class);
        assertThat(((DataOutcome.Found) after).entry().orElseThrow().version()).isEqualTo(2);
    }

    @Test
    void a_retry_at_another_node_is_answered_with_the_first_outcome() throws IOException {
        var operation = write("retry-1", increment("retry"));

        var first =
                execute(client("n1", TokenGroup.WRITER), operation).replies().get(0);
        var again =
                execute(client("n3", TokenGroup.WRITER), operation).replies().get(0);

        assertThat(first.replayed()).isFalse();
        assertThat(again).isEqualTo(new Reply(first.outcome(), true));
    }

    @Test
    void only_the_writes_in_the_batch_of_a_reader_are_forbidden() throws IOException {
        var replies = execute(
                        client("n1", TokenGroup.READER),
                        write("forbidden-1", put("forbidden", "x")),
                        new BatchOperation.Contains(name("forbidden"), false))
                .replies();

        assertThat(((BatchOutcome.Failed) replies.get(0).outcome()).code()).isEqualTo(ErrorCode.FORBIDDEN.code());
        assertThat(((BatchOutcome.Contained) replies.get(1).outcome()).present())
                .isFalse();
    }

    @Test
    void an_invalid_batch_is_refused_with_the_reason() throws IOException {
        byte[] whole = BatchCodec.encode(new BatchRequest(List.of(new BatchOperation.Get(name("k"), false))));
        byte[] newer = whole.clone();
        newer[0] = 9;

        var malformed = post(client("n1", TokenGroup.WRITER), newer, BatchCodec.MEDIA_TYPE);
        var foreign = post(client("n1", TokenGroup.WRITER), whole, "application/octet-stream");
        var large = post(client("n1", TokenGroup.WRITER), new byte[(4 << 20) + 1], BatchCodec.MEDIA_TYPE);

        assertThat(malformed.statusCode()).isEqualTo(400);
        assertThat(Client.json(malformed).getString("detail")).contains("batch request has format version 9");
        assertThat(foreign.statusCode()).isEqualTo(415);
        assertThat(large.statusCode()).isEqualTo(413);
        assertThat(Client.code(large)).isEqualTo("too-large");
    }

    /** No JAX-RS resource serves this path, but it must answer like all others. */
    @Test
    void a_wrong_method_or_path_or_a_missing_token_is_refused_as_on_other_paths() throws IOException {
        var writer = client("n1", TokenGroup.WRITER);
        byte[] none = BatchCodec.encode(new BatchRequest(List.of()));

        var got = writer.send("GET", "/v1/batch", null);
        var asked = writer.send("OPTIONS", "/v1/batch", null);
        var nobody = new Client(host.endpoint("n1"), null)
                .send("POST", "/v1/batch", none, "Content-Type", BatchCodec.MEDIA_TYPE);

        assertThat(got.statusCode()).isEqualTo(405);
        assertThat(Client.code(got)).isEqualTo("method-not-allowed");
        assertThat(Client.header(got, "Allow")).contains("POST");
        assertThat(writer.send("TRACE", "/v1/batch", null).statusCode()).isEqualTo(405);
        assertThat(asked.statusCode()).isEqualTo(200);
        assertThat(Client.header(asked, "Allow")).contains("POST");
        assertThat(nobody.statusCode()).isEqualTo(401);
        assertThat(Client.header(nobody, "WWW-Authenticate")).startsWith("Bearer realm=\"concord\"");
        for (var other : List.of("/v1/b%61tch", "/v1/batch/more")) {
            assertThat(writer.send("POST", other, none, "Content-Type", BatchCodec.MEDIA_TYPE)
                            .statusCode())
                    .isEqualTo(404);
        }
        assertThat(Client.header(got, "X-Content-Type-Options")).isEqualTo("nosniff");
    }

    @Test
    void a_request_for_another_cluster_changes_nothing_and_learns_the_id() throws IOException {
        var client = client("n1", TokenGroup.WRITER);
        var id = client.status().getString("clusterId");
        var body = BatchCodec.encode(new BatchRequest(List.of(write("foreign-1", put("foreign", "tea")))));

        var refused = List.of(
                client.send("POST", "/v1/batch", body, "Content-Type", BatchCodec.MEDIA_TYPE, CLUSTER, "lost"),
                client.send("GET", "/v1/watch", new byte[0], CLUSTER, "lost"),
                client.put("batch/foreign", "tea", CLUSTER, "lost"));
        var served = List.of(client.put("batch/own", "tea", CLUSTER, id), client.put("batch/any", "tea", CLUSTER, "*"));

        assertThat(refused).extracting(Client::code).containsOnly("unavailable");
        assertThat(client.get("batch/foreign").statusCode()).isEqualTo(404);
        assertThat(served).allMatch(response -> response.statusCode() < 300);
        assertThat(Stream.concat(refused.stream(), served.stream()))
                .extracting(response -> Client.header(response, CLUSTER))
                .containsOnly(id);
    }

    private Outcome outcome(String nodeId, BatchOperation operation) throws IOException {
        return execute(client(nodeId, TokenGroup.WRITER), operation)
                .replies()
                .get(0)
                .outcome();
    }

    static BatchResponse execute(Client client, BatchOperation... operations) throws IOException {
        var response = post(client, BatchCodec.encode(new BatchRequest(List.of(operations))), BatchCodec.MEDIA_TYPE);
        assertThat(response.statusCode()).as(Client.text(response)).isEqualTo(200);
        assertThat(Client.header(response, "Content-Type")).isEqualTo(BatchCodec.MEDIA_TYPE);
        return BatchCodec.decodeResponse(response.body());
    }

    static HttpResponse<byte[]> post(Client client, byte[] body, String type) throws IOException {
        return client.send("POST", "/v1/batch", body, "Content-Type", type);
    }

    private Client client(String nodeId, TokenGroup group) {
        return host.client(nodeId, group);
    }

    private static BatchOperation write(String requestId, DataOperation.Change change) {
        return new BatchOperation.Write(
                new RequestId("batch-" + requestId), BatchOperation.Write.FIRST_UNKNOWN, change);
    }

    private static DataOperation.Change put(String key, String value) {
        return new DataOperation.Put(
                name(key),
                Value.of(value.getBytes(StandardCharsets.UTF_8), "text/plain"),
                Precondition.none(),
                Expiry.byDefault(),
                false);
    }

    static DataOperation.Change increment(String key) {
        return new DataOperation.Increment(name(key), 1, 0, Expiry.byDefault());
    }

    static EntryName name(String key) {
        return new EntryName(Namespace.DEFAULT, new Key("batch/" + key));
    }
}
