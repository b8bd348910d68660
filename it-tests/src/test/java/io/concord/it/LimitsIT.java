package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.keys.TokenGroup;
import io.concord.core.model.EntryName;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.protocol.batch.BatchCodec;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.BatchRequest;
import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests of the limits of one identity: requests, bytes, watches and leases. */
@BesideSharedCluster
@Tag("wide")
class LimitsIT {
    private static final int REQUESTS_EACH_SECOND = 20;
    private static final int BYTES = 1_000_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @AutoClose
    private final EmbeddedHost host = EmbeddedHost.start(EmbeddedConcord.builder()
            .setting("concord.limits.requests-per-second", Integer.toString(REQUESTS_EACH_SECOND))
            .setting("concord.limits.bytes-per-second", "100000")
            .setting("concord.limits.burst-seconds", "2")
            .setting("concord.limits.watchers-per-identity-max", "2")
            .setting("concord.limits.leases-per-identity-max", "2"));

    private Client client(String subject, TokenGroup group) {
        return new Client(host.endpoint(), host.token(subject, group, Duration.ofHours(1)));
    }

    /** Sends a batch of reads. Each of them counts as a request, so a large batch uses up the rate limit for a while. */
    private static HttpResponse<byte[]> largeBatch(Client client, int operations) throws IOException {
        var get = new BatchOperation.Get(new EntryName(Namespace.DEFAULT, new Key("k")), true);
        return client.send(
                "POST",
                "/v1/batch",
                BatchCodec.encode(new BatchRequest(Collections.nCopies(operations, get))),
                "Content-Type",
                BatchCodec.MEDIA_TYPE);
    }

    private static long retryAfterSeconds(HttpResponse<byte[]> refused) {
        assertThat(refused.statusCode()).isEqualTo(429);
        assertThat(Client.code(refused)).isEqualTo("too-many-requests");
        assertThat(Client.json(refused).getString("effect")).isEqualTo("unavailable");
        return Long.parseLong(Client.header(refused, "Retry-After"));
    }

    @Test
    void a_caller_over_the_rate_limit_learns_when_to_retry_and_others_are_not_affected() throws IOException {
        var greedy = client("greedy", TokenGroup.WRITER);
        var modest = client("modest", TokenGroup.WRITER);
        var patient = client("patient", TokenGroup.READER);

        assertThat(largeBatch(greedy, 10 * REQUESTS_EACH_SECOND).statusCode()).isEqualTo(200);
        long refusedNanos = System.nanoTime();
        var refused = greedy.get("k");

        long seconds = retryAfterSeconds(refused);
        assertThat(seconds).isBetween(5L, 9L);
        assertThat(Client.json(refused).getString("detail"))
                .contains("your rate limit at this node is " + REQUESTS_EACH_SECOND + " requests per second")
                .contains("concord.limits.requests-per-second");
        for (var target : List.of("/v1/watch", "/v1/cluster/status", "/v1/leases", "/v1/nothing")) {
            retryAfterSeconds(greedy.send("GET", target, null));
        }
        retryAfterSeconds(greedy.put("k", "v"));
        retryAfterSeconds(largeBatch(greedy, 1));
        assertThat(modest.put("modest", "v").statusCode()).isEqualTo(201);
        largeBatch(patient, 10 * REQUESTS_EACH_SECOND);
        long patientUntil = System.nanoTime()
                + Duration.ofSeconds(retryAfterSeconds(patient.get("k"))).toNanos();
        // The caller is accepted again after that time, not earlier. Refused requests do not count, so retries do not
        // extend it.
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .atMost(TIMEOUT)
                .until(() -> greedy.get("k").statusCode() != 429);
        var waited = Duration.ofNanos(System.nanoTime() - refusedNanos);
        assertThat(waited).isBetween(Duration.ofSeconds(seconds - 1).minusMillis(200), Duration.ofSeconds(seconds + 5));
        // The first request after the time in Retry-After is accepted.
        await().atMost(TIMEOUT).until(() -> System.nanoTime() - patientUntil >= 0);
        assertThat(patient.get("k").statusCode()).isEqualTo(404);
    }

    @Test
    void request_and_response_bodies_count_towards_the_limit_of_bytes() throws IOException {
        var writer = client("bytes-writer", TokenGroup.WRITER);
        var reader = client("bytes-reader", TokenGroup.READER);

        assertThat(writer.put("large", "x".repeat(BYTES)).statusCode()).isEqualTo(201);
        var writing = writer.get("small");
        assertThat(reader.get("large").body()).hasSize(BYTES);
        var reading = reader.get("small");

        for (var refused : List.of(writing, reading)) {
            assertThat(retryAfterSeconds(refused)).isBetween(2L, 9L);
            assertThat(Client.json(refused).getString("detail")).contains("concord.limits.bytes-per-second");
        }
    }

    @Test
    void the_limit_of_watches_applies_to_each_identity() throws IOException {
        var alice = client("watching-alice", TokenGroup.READER);
        try (var first = Watch.start(alice, "/v1/watch");
                var second = Watch.start(alice, "/v1/watch?prefix=a")) {
            await().atMost(TIMEOUT).until(() -> first.last() != null && second.last() != null);

            var refused = alice.send("GET", "/v1/watch", null);

            retryAfterSeconds(refused);
            assertThat(Client.json(refused).getString("detail")).contains("concord.limits.watchers-per-identity-max");
            try (var other = Watch.start(client("watching-bob", TokenGroup.READER), "/v1/watch")) {
                await().atMost(TIMEOUT).until(() -> other.last() != null);
            }
        }
    }

    @Test
    void the_limit_of_leases_applies_to_each_identity() throws IOException {
        var alice = client("leasing-alice", TokenGroup.WRITER);
        var first = Client.json(alice.post("/v1/leases?ttl=1h")).getInt("id");
        alice.post("/v1/leases?ttl=1h");

        var refused = alice.post("/v1/leases?ttl=1h");

        assertThat(refused.statusCode()).isEqualTo(507);
        assertThat(Client.code(refused)).isEqualTo("storage-full");
        assertThat(Client.json(refused).getString("detail")).contains("concord.limits.leases-per-identity-max");
        assertThat(client("leasing-bob", TokenGroup.WRITER)
                        .post("/v1/leases?ttl=1h")
                        .statusCode())
                .isEqualTo(201);
        assertThat(alice.send("DELETE", "/v1/leases/" + first, null).statusCode())
                .isEqualTo(200);
        assertThat(alice.post("/v1/leases?ttl=1h").statusCode()).isEqualTo(201);
    }

    @Test
    void a_lease_of_another_identity_looks_like_a_missing_lease() throws IOException {
        var owner = client("lease-owner", TokenGroup.WRITER);
        var other = client("lease-other", TokenGroup.WRITER);
        var id = Client.json(owner.post("/v1/leases?ttl=1h")).getInt("id");
        var none = id + 1_000_000;

        assertSame(
                other.send("GET", "/v1/leases/" + id, null), other.send("GET", "/v1/leases/" + none, null), id, none);
        assertSame(
                other.post("/v1/leases/" + id + "/keep-alive"),
                other.post("/v1/leases/" + none + "/keep-alive"),
                id,
                none);
        assertSame(
                other.send("DELETE", "/v1/leases/" + id, null),
                other.send("DELETE", "/v1/leases/" + none, null),
                id,
                none);
        assertSame(
                other.send("PUT", "/v1/kv/of-other?lease=" + id, new byte[0]),
                other.send("PUT", "/v1/kv/of-other?lease=" + none, new byte[0]),
                id,
                none);
        assertThat(Client.json(other.send("GET", "/v1/leases", null)).getJsonArray("leases"))
                .isEmpty();
        assertThat(Client.json(owner.send("GET", "/v1/leases", null)).getJsonArray("leases"))
                .hasSize(1);
        assertThat(owner.post("/v1/leases/" + id + "/keep-alive").statusCode()).isEqualTo(200);
    }

    @Test
    void an_administrator_can_use_the_leases_of_all_identities() throws IOException {
        var owner = client("lease-owner-2", TokenGroup.WRITER);
        var admin = client("lease-admin", TokenGroup.ADMIN);
        var id = Client.json(owner.post("/v1/leases?ttl=1h")).getInt("id");

        assertThat(admin.send("GET", "/v1/leases/" + id, null).statusCode()).isEqualTo(200);
        assertThat(admin.post("/v1/leases/" + id + "/keep-alive").statusCode()).isEqualTo(200);
        assertThat(admin.send("PUT", "/v1/kv/of-admin?lease=" + id, new byte[0]).statusCode())
                .isEqualTo(201);
        assertThat(Client.json(admin.send("DELETE", "/v1/leases/" + id, null)).getInt("deleted"))
                .isEqualTo(1);
        assertThat(Client.code(owner.post("/v1/leases/" + id + "/keep-alive"))).isEqualTo("lease-not-found");
    }

    private static void assertSame(HttpResponse<byte[]> there, HttpResponse<byte[]> notThere, int id, int none) {
        assertThat(there.statusCode()).isEqualTo(404);
        assertThat(Client.code(there)).isEqualTo("lease-not-found");
        assertThat(Client.text(there).replace("lease " + id, "lease ID"))
                .isEqualTo(Client.text(notThere).replace("lease " + none, "lease ID"));
    }
}
