package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cache.cluster.Exceptions;
import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.cluster.ServerCertificates;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.core.model.EntryName;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.settings.ClientSettings;
import io.concord.transport.HttpStoreConnection;
import io.concord.transport.StoreConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the client's connection to real nodes, over TLS and with tokens, while the leader is killed. Runs last, so that no other
 * class waits for a restart.
 */
@Order(Integer.MAX_VALUE)
@ExtendWith(SharedCluster.class)
@Tag("wide")
class ClientConnectionIT {
    private static final List<String> ALL = List.of("n1", "n2", "n3");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int CALLERS = 8;
    private static final int INCREMENTS_EACH_PHASE = 200;

    private static LocalCluster cluster;

    @TempDir
    private Path directory = Path.of("");

    @BeforeAll
    static void start(LocalCluster shared) {
        cluster = shared;
    }

    @Test
    void killing_the_leader_under_load_fails_no_call_and_applies_no_write_twice() throws Exception {
        var leader = Clusters.leader(cluster, ALL, TIMEOUT);
        var done = new AtomicLong();
        var stop = new AtomicBoolean();
        var threads = Executors.newFixedThreadPool(CALLERS);
        try (var connection = HttpStoreConnection.open(settings(), Exceptions::of)) {
            var callers = IntStream.range(0, CALLERS)
                    .mapToObj(i -> CompletableFuture.supplyAsync(() -> count(connection, i, done, stop), threads))
                    .toList();
            await().atMost(TIMEOUT).until(() -> done.get() >= INCREMENTS_EACH_PHASE);

            cluster.kill(leader);

            var atKill = done.get();
            await().atMost(TIMEOUT).until(() -> done.get() >= atKill + INCREMENTS_EACH_PHASE);
            stop.set(true);
            var counts = new ArrayList<Long>();
            for (var caller : callers) {
                counts.add(caller.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
            }

            var sum = counts.stream().mapToLong(Long::longValue).sum();
            assertThat(read(connection, shared())).isEqualTo(sum);
            assertThat(done).hasValue(sum);
        } finally {
            stop.set(true);
            threads.shutdownNow();
        }
    }

    /** Increments a counter of this caller and the shared one until it is stopped. Returns how often. Fails if any call fails. */
    private static long count(StoreConnection connection, int caller, AtomicLong done, AtomicBoolean stop) {
        var own = new EntryName(Namespace.DEFAULT, new Key("connection/own-" + caller));
        long count = 0;
        while (!stop.get()) {
            count++;
            assertThat(increment(connection, own))
                    .as("own counter of caller %d", caller)
                    .isEqualTo(count);
            increment(connection, shared());
            assertThat(read(connection, own)).as("what caller %d reads", caller).isEqualTo(count);
            done.incrementAndGet();
        }
        return count;
    }

    private static long increment(StoreConnection connection, EntryName at) {
        var reply = connection
                .write(new DataOperation.Increment(at, 1, 0, Expiry.never()))
                .toCompletableFuture()
                .join();
        return ((DataOutcome.Incremented) reply.outcome()).value();
    }

    private static long read(StoreConnection connection, EntryName at) {
        var reply = connection
                .read(new BatchOperation.Get(at, false))
                .toCompletableFuture()
                .join();
        var entry = ((DataOutcome.Found) reply.outcome()).entry().orElseThrow();
        return Long.parseLong(new String(entry.value().toByteArray(), StandardCharsets.UTF_8));
    }

    private static EntryName shared() {
        return new EntryName(Namespace.DEFAULT, new Key("connection/shared"));
    }

    private ClientSettings settings() throws Exception {
        var properties = new Properties();
        properties.setProperty("concord.client.endpoints", ServerCertificates.endpoints(cluster));
        properties.setProperty(
                "concord.client.tls.truststore",
                ServerCertificates.writeTrusted(cluster, directory.resolve("nodes.pem"))
                        .toString());
        properties.setProperty(
                "concord.client.token-file",
                Files.writeString(
                                directory.resolve("token"),
                                cluster.tokens().mint("alice", TokenGroup.WRITER, Duration.ofHours(1)))
                        .toString());
        // Longer than the failover from a killed leader takes on a busy machine.
        properties.setProperty("concord.client.timeout-millis", "30000");
        return ClientSettings.read(ClientSettings.DEFAULT_URI, properties, ClientConnectionIT.class.getClassLoader());
    }
}
