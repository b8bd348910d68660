package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.it.cache.CacheCall;
import io.concord.it.cache.CacheHistoryChecker;
import io.concord.it.cache.CacheWorker.Work;
import io.concord.it.cache.Pace;
import io.concord.it.cache.RecordingListener;
import io.concord.it.cache.WorkerProcess;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.cache.Cache;
import javax.cache.CacheException;
import javax.cache.CacheManager;
import javax.cache.Caching;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.spi.CachingProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests listeners and near caches while leaders are killed, and a client while no server is running. */
@ExtendWith(SharedCluster.class)
@Tag("long")
class CacheFailoverIT {
    private static final List<String> ALL = List.of("n1", "n2", "n3");
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration BOUND = Duration.ofSeconds(4);
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(1);
    private static final int STEPS_EACH_PHASE = 200;

    /** The client's timeout. It is longer than the failover from a killed leader takes on a busy machine. */
    private static final String TIMEOUT_MILLIS = "30000";

    private LocalCluster cluster;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<WorkerProcess> workers = new ArrayList<>();
    private final List<CachingProvider> providers = new ArrayList<>();
    private final Pace pace = new Pace(Duration.ofMillis(5));

    @BeforeEach
    void start(LocalCluster shared) {
        cluster = shared;
    }

    @AfterEach
    void end() {
        pace.end();
        threads.shutdownNow();
        workers.forEach(WorkerProcess::close);
        providers.forEach(CachingProvider::close);
    }

    @Test
    void listeners_get_every_change_once_and_in_order_while_leaders_are_killed() throws Exception {
        var own = new RecordingListener();
        var other = new RecordingListener();
        var cache = open("listeners", Map.of());
        cache.registerCacheEntryListener(own.configuration(true));
        open("listeners", Map.of()).registerCacheEntryListener(other.configuration(false));
        var worker = startWorker("hearing", "listeners", Work.HEAR, Map.of());
        var done = new AtomicInteger();
        var writing = CompletableFuture.runAsync(() -> writeAndHear(cache, own, done), threads);

        awaitSteps(done, worker::count);
        killAndRestartTheLeader(() -> awaitSteps(done, worker::count));
        killAndRestartTheLeader(() -> awaitSteps(done, worker::count));
        pace.end();
        writing.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        worker.finish();

        assertThat(failures(worker.lines())).isEmpty();
        var written = new HashMap<>(Map.of("own-", done.get()));
        worker.lines().forEach(thread -> written.merge(thread, 1, Integer::sum));
        assertThat(written).hasSizeGreaterThan(2);
        written.forEach((keys, count) -> requireHeard(own, keys, count));
        written.forEach((keys, count) -> requireHeard(other, keys, count));
        assertThat(own.breaks()).isEmpty();
        assertThat(other.breaks()).isEmpty();
    }

    @Test
    void a_validated_near_cache_is_linearizable_while_leaders_are_killed() throws Exception {
        var validated = Map.of("CONCORD_CLIENT_NEAR_CACHE", "validated");
        startWorker("near-0", "validated", Work.HISTORY, validated);
        startWorker("near-1", "validated", Work.HISTORY, validated);
        startWorker("far", "validated", Work.HISTORY, Map.of());
        Runnable work = () -> workers.forEach(worker -> awaitMore(worker::count));

        work.run();
        killAndRestartTheLeader(work);
        for (var worker : workers) {
            worker.finish();
        }

        var lines = workers.stream().flatMap(worker -> worker.lines().stream()).toList();
        assertThat(failures(lines)).isEmpty();
        CacheHistoryChecker.requireLinearizable(
                lines.stream().map(CacheCall::fromLine).toList());
    }

    @Test
    void a_bounded_near_cache_keeps_its_bound_after_the_loss_of_a_leader_and_of_all_servers() throws Exception {
        var writer = open("bounded", Map.of());
        var reader = open("bounded", bounded());
        writer.put("k", "0");
        writer.put("still", "stone");
        List<Long> acknowledged = new ArrayList<>(List.of(System.nanoTime()));
        var writes = new AtomicInteger();
        var reads = new AtomicInteger();
        var writing = CompletableFuture.runAsync(() -> writeNumbers(writer, acknowledged, writes), threads);
        var reading = CompletableFuture.runAsync(() -> readNumbers(reader, acknowledged, reads), threads);

        awaitSteps(writes, reads::get);
        killAndRestartTheLeader(() -> awaitSteps(writes, reads::get));
        pace.end();
        writing.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        reading.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        assertFailsOnceTheBoundIsOverWithoutServers(reader);
        cluster.startAllAndAwaitReady(Clusters.START_TIMEOUT);
        writer.put("still", "moved");
        var moved = System.nanoTime();

        // A busy cluster may answer late. The old value must not be served after the bound.
        await().atMost(TIMEOUT).until(() -> {
            var invoked = System.nanoTime();
            var found = cached(reader, "still");
            assertThat(found.equals(Optional.of("stone")) && invoked - moved > BOUND.toNanos())
                    .as("served the old value after the bound")
                    .isFalse();
            return found.equals(Optional.of("moved"));
        });
    }

    @Test
    void a_cache_opened_without_servers_fails_in_time_and_works_once_they_are_running() {
        // The JVM loads the client's classes for its first cache. That time is no wait for a server.
        open("present", Map.of()).getCacheManager().close();
        ALL.forEach(cluster::kill);

        var opening = System.nanoTime();
        var cache = open("absent", Map.of("concord.client.timeout-millis", Long.toString(SHORT_TIMEOUT.toMillis())));
        var opened = System.nanoTime();
        assertThatThrownBy(() -> cache.put("k", "v"))
                .isInstanceOf(CacheException.class)
                .satisfies(failure -> cluster.endpoints()
                        .forEach(endpoint -> assertThat(messages(failure)).contains(":" + endpoint.getPort())));
        assertThat(Duration.ofNanos(opened - opening)).as("opening").isLessThan(SHORT_TIMEOUT);
        assertThat(Duration.ofNanos(System.nanoTime() - opened))
                .as("failing")
                .isLessThan(SHORT_TIMEOUT.multipliedBy(3));
        cluster.startAllAndAwaitReady(Clusters.START_TIMEOUT);

        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> cache.put("k", "v"));
        assertThat(cache.get("k")).isEqualTo("v");
    }

    private void writeAndHear(Cache<String, String> cache, RecordingListener listener, AtomicInteger done) {
        for (var i = 0; pace.goesOn(); i++) {
            cache.put("own-" + i % 7, Integer.toString(i));

            assertThat(listener.last("own-" + i % 7)).isEqualTo(Integer.toString(i));
            done.incrementAndGet();
        }
    }

    /** Checks that the listener got the numbers from 0 to {@code count - 1}, in order, as values of the keys with this prefix. */
    private static void requireHeard(RecordingListener listener, String keys, int count) {
        await().atMost(TIMEOUT).until(() -> listener.values(keys).size() >= count);
        assertThat(listener.values(keys))
                .as("heard of %s", keys)
                .isEqualTo(IntStream.range(0, count).mapToObj(Integer::toString).toList());
    }

    private void writeNumbers(Cache<String, String> cache, List<Long> acknowledged, AtomicInteger writes) {
        while (pace.goesOn()) {
            cache.put("k", Integer.toString(writes.get() + 1));
            synchronized (acknowledged) {
                acknowledged.add(System.nanoTime());
            }
            writes.incrementAndGet();
        }
    }

    /** Reads a key again and again. A value that was overwritten longer than the bound before a call must not be found. */
    private void readNumbers(Cache<String, String> cache, List<Long> acknowledged, AtomicInteger reads) {
        while (pace.goesOn()) {
            var invoked = System.nanoTime();
            var found = cached(cache, "k");
            if (found.isEmpty()) {
                continue;
            }
            var next = Integer.parseInt(found.get()) + 1;
            synchronized (acknowledged) {
                if (next < acknowledged.size()) {
                    assertThat(Duration.ofNanos(invoked - acknowledged.get(next)))
                            .as("age of what was found in place of %d", next)
                            .isLessThanOrEqualTo(BOUND);
                }
            }
            reads.incrementAndGet();
        }
    }

    /** Returns the value, or empty if the cluster did not answer in time. */
    private static Optional<String> cached(Cache<String, String> cache, String key) {
        try {
            return Optional.of(Objects.requireNonNull(cache.get(key)));
        } catch (CacheException unavailable) {
            return Optional.empty();
        }
    }

    /**
     * Kills all servers. The entry must not be found once the bound is over. {@code StalenessTest} shows that it is served from
     * memory until then.
     */
    private void assertFailsOnceTheBoundIsOverWithoutServers(Cache<String, String> reader) {
        assertThat(cached(reader, "still")).contains("stone");
        ALL.forEach(cluster::kill);
        var killed = System.nanoTime();

        await().atMost(TIMEOUT).until(() -> {
            var since = Duration.ofNanos(System.nanoTime() - killed);
            var found = cached(reader, "still");
            assertThat(found.isPresent() && since.compareTo(BOUND) > 0)
                    .as("served after the bound")
                    .isFalse();
            return since.compareTo(BOUND) > 0;
        });
    }

    private WorkerProcess startWorker(String name, String cache, Work work, Map<String, String> more) {
        var settings = new HashMap<>(more);
        settings.put("CONCORD_TOKEN", token());
        settings.put("CONCORD_CLIENT_TIMEOUT_MILLIS", TIMEOUT_MILLIS);
        var worker = WorkerProcess.start(name, uri().toString(), cache, work, settings);
        workers.add(worker);
        return worker;
    }

    /** Opens a cache with a manager and connections of its own. */
    private Cache<String, String> open(String name, Map<String, String> more) {
        var properties = new Properties();
        properties.setProperty("concord.client.token", token());
        properties.setProperty("concord.client.timeout-millis", TIMEOUT_MILLIS);
        properties.putAll(more);
        var provider = Caching.getCachingProvider(new ClassLoader(getClass().getClassLoader()) {});
        providers.add(provider);
        CacheManager manager = provider.getCacheManager(uri(), null, properties);
        return manager.createCache(
                name, new MutableConfiguration<String, String>().setTypes(String.class, String.class));
    }

    private static Map<String, String> bounded() {
        return Map.of(
                "concord.client.near-cache", "bounded",
                "concord.client.timeout-millis", Long.toString(SHORT_TIMEOUT.toMillis()),
                "concord.client.near-cache-staleness-millis", Long.toString(BOUND.toMillis()));
    }

    private void killAndRestartTheLeader(Runnable work) {
        var leader = Clusters.leader(cluster, ALL, TIMEOUT);
        cluster.kill(leader);
        work.run();
        cluster.start(leader);
        cluster.awaitReady(Clusters.START_TIMEOUT);
        work.run();
    }

    private static void awaitSteps(AtomicInteger done, IntSupplier others) {
        awaitMore(done::get);
        awaitMore(others);
    }

    private static void awaitMore(IntSupplier steps) {
        var goal = steps.getAsInt() + STEPS_EACH_PHASE;
        await().atMost(TIMEOUT).until(() -> steps.getAsInt() >= goal);
    }

    private static List<String> failures(List<String> lines) {
        return lines.stream().filter(line -> line.startsWith("failed ")).toList();
    }

    private static String messages(Throwable failure) {
        var messages = new StringBuilder();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            messages.append(cause.getMessage()).append('\n');
        }
        return messages.toString();
    }

    private URI uri() {
        return URI.create("concord+http://"
                + cluster.endpoints().stream()
                        .map(endpoint -> "127.0.0.1:" + endpoint.getPort())
                        .collect(Collectors.joining(","))
                + "/");
    }

    private String token() {
        return cluster.tokens().mint("cache-failover", TokenGroup.WRITER, Duration.ofHours(1));
    }
}
