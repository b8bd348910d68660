package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.cluster.LaunchOptions;
import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.core.backup.BackupReader;
import io.concord.core.backup.BackupTotals;
import io.concord.it.spring.CachedMethodLoad;
import io.concord.it.spring.ShopLoad;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Fills three members that have the smallest heap and the default limits. Prints the rates of the puts. */
@Tag("long")
class EvictionIT {
    private static final List<String> ALL = List.of("n1", "n2", "n3");
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int VALUE_BYTES = Integer.getInteger("eviction.value-bytes", 64_000);

    /** A lower value shortens the run, but then the heap is not tested. */
    private static final String HEAP_PERCENT = System.getProperty("eviction.heap-percent", "60");

    @AutoClose
    private final LocalCluster cluster = Clusters.of(
            ALL.size(),
            "eviction",
            LaunchOptions.NONE
                    .withJvmArguments("-Xmx256m")
                    .withEnvironment("CONCORD_LIMITS_HEAP_PERCENT_MAX", HEAP_PERCENT)
                    .withEnvironment("CONCORD_REQUEST_TIMEOUT_MILLIS", Clusters.REQUEST_TIMEOUT_MILLIS));

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void caches_take_ten_times_the_memory_of_the_store_and_disturb_nothing_although_the_leader_is_killed()
            throws Exception {
        cluster.startAllAndAwaitReady(Clusters.START_TIMEOUT);
        var host = Host.of(cluster);

        try (var shop = new ShopLoad(host)) {
            shop.awaitMore();
            try (var caches = new CachedMethodLoad(host, 16, VALUE_BYTES, Duration.ZERO)) {
                caches.awaitMore();
                Runnable awaitMore = () -> {
                    caches.awaitMore();
                    shop.awaitMore();
                };
                flood("first", 1, awaitMore);
                var leader = Clusters.leader(cluster, ALL, TIMEOUT);
                assertHealthy(leader);
                cluster.kill(leader);
                flood("two members", 7, awaitMore);
                cluster.start(leader);
                flood("one member returns", 1, awaitMore, leader);
                cluster.awaitReady(Clusters.START_TIMEOUT);
                flood("full", 0.5, awaitMore);
                for (var cache : CachedMethodLoad.CACHES) {
                    assertThat(admin("n1")
                                    .send("DELETE", Client.namespace(cache) + "/kv?prefix=", null)
                                    .statusCode())
                            .isIn(200, 204);
                }
                flood("empty", 0.25, awaitMore);
                flood("full again", 0.25, awaitMore);
                caches.finish();
            }
            shop.finish();
        }

        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(List.of(contents("n2"), contents("n3"))).containsOnly(contents("n1")));
        ALL.forEach(this::assertHealthy);
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void a_member_returns_to_a_store_that_is_full_of_entries_that_cannot_be_evicted() throws Exception {
        cluster.startAllAndAwaitReady(Clusters.START_TIMEOUT);
        var leader = Clusters.leader(cluster, ALL, TIMEOUT);
        var lost = leader.equals("n1") ? "n2" : "n1";
        var node = admin(leader);
        var value = "x".repeat(VALUE_BYTES);
        long half = node.status().getJsonNumber("memoryBytesMax").longValue() / 2 / (VALUE_BYTES + 400);
        int status = 0;
        for (int i = 0; status != 507; i++) {
            if (i == half) {
                cluster.kill(lost);
            }
            status = node.put("orders/" + i, value).statusCode();
            assertThat(status).isIn(200, 201, 507);
        }
        // The log keeps the entries since the previous snapshot.
        for (int i = 0; i < 2; i++) {
            node.delete("absent");
            assertThat(node.post("/v1/cluster/snapshot?timeout=20s").statusCode())
                    .isEqualTo(200);
        }

        cluster.start(lost);
        cluster.awaitReady(Clusters.START_TIMEOUT);

        assertThat(contents(lost)).isEqualTo(contents(leader));
        assertThat(LogFiles.text(cluster.files(lost).logs().resolve("messages.log")))
                .contains("installed the snapshot");
        ALL.forEach(this::assertHealthy);

        cluster.kill(lost);
        cluster.start(lost);
        cluster.awaitReady(Clusters.START_TIMEOUT);

        assertThat(contents(lost)).isEqualTo(contents(leader));
    }

    /** Waits until the caches have stored a multiple of the store's memory. */
    private void flood(String phase, double multiple, Runnable awaitMore, String... starting) throws IOException {
        var node = admin(ALL.stream()
                .filter(id -> cluster.isRunning(id) && !List.of(starting).contains(id))
                .findFirst()
                .orElseThrow());
        long limit = node.status().getJsonNumber("memoryBytesMax").longValue();
        long before = stored(node);
        long beginNanos = System.nanoTime();
        long puts = 0;
        while ((double) puts * VALUE_BYTES < multiple * (double) limit) {
            awaitMore.run();
            puts = stored(node) - before;
            assertThat(node.status().getJsonNumber("memoryBytes").longValue()).isLessThan(limit);
        }
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNanos);
        System.out.printf("%s: %d puts in %d ms, %d a second%n", phase, puts, millis, puts * 1000 / millis);
    }

    /** Asks the store, because a cached method also returns if its result was not stored. */
    private static long stored(Client node) throws IOException {
        long stored = 0;
        for (var name : CachedMethodLoad.CACHES) {
            var answer = node.send("GET", Client.namespace(name), null);
            assertThat(answer.statusCode()).as(Client.text(answer)).isEqualTo(200);
            stored += Client.json(answer).getInt("entries");
            stored += Client.json(answer).getInt("evictions");
        }
        return stored;
    }

    /** Returns the numbers and the digest of a member's own entries. */
    private BackupTotals contents(String id) throws IOException {
        var download =
                cluster.endpoint(id).resolve("/v1/cluster/backup").toURL().openConnection();
        download.setRequestProperty("Authorization", "Bearer " + SharedCluster.token(cluster, TokenGroup.ADMIN));
        download.setRequestProperty("Accept", "*/*");
        try (var in = download.getInputStream()) {
            return new BackupReader(in).totals();
        }
    }

    /** Members compare the digests of their whole states once a minute. */
    private void assertHealthy(String id) {
        assertThat(LogFiles.text(cluster.files(id).logs().resolve("messages.log"))
                        .lines())
                .as(id)
                .filteredOn(
                        line -> line.contains("OutOfMemoryError") || line.contains("the states of the members differ"))
                .isEmpty();
    }

    private Client admin(String id) {
        return SharedCluster.client(cluster, id, TokenGroup.ADMIN);
    }
}
