package io.concord.jcache.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.jcache.api.CacheTransaction;
import io.concord.jcache.api.ChangeGroup;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes a chain of entries in simulated time, while readers build each entry from the one before. */
class ChangeGroupTest {
    private static final int SEEDS = Integer.getInteger("seeds", 100);

    @ParameterizedTest
    @CsvSource({"2, false", "3, false", "5, false", "2, true", "4, true"})
    void no_entry_of_a_chain_stays_old(int length, boolean outages) {
        assertThat(IntStream.range(0, SEEDS).filter(seed -> new Chain(seed, length).staysOld(true, outages)))
                .isEmpty();
    }

    @Test
    void an_entry_stays_old_if_the_group_is_not_settled() {
        assertThat(IntStream.range(0, SEEDS).anyMatch(seed -> new Chain(seed, 2).staysOld(false, false)))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 4", "3, 9", "1000, 8000"})
    void the_number_of_requests_is_bounded(int evictions, int requests) {
        var cluster = new SimulatedCluster(1);
        var link = cluster.new Link();
        var cache = new ResultState(link, failure -> {}, new EvictionRetries());
        var transaction = new CacheTransaction();
        IntStream.range(0, evictions).forEach(key -> transaction.atEnd(key, outcome -> cache.evict(link.slot(key))));

        var ended = transaction.end(CacheTransaction.Outcome.COMMITTED, part -> {});
        cluster.run();

        assertThat(ended).isCompleted();
        assertThat(link.requests).isEqualTo(requests);
    }

    private static final class Chain {
        private final SimulatedCluster cluster;
        private final SimulatedCluster.Link reading;
        private final ResultState reader;
        private final EvictionRetries evictionRetries = new EvictionRetries();
        private final ChangeGroup group = new ChangeGroup();
        private final int length;
        private String row = "old";

        Chain(int seed, int length) {
            this.cluster = new SimulatedCluster(seed);
            this.reading = cluster.new Link();
            this.reader = new ResultState(reading, failure -> {}, new EvictionRetries());
            this.length = length;
        }

        private CompletionStage<Object> read(int key) {
            return reader.readOrLoad(
                    reading.slot(key), () -> key == 0 ? CompletableFuture.completedFuture(row) : read(key - 1));
        }

        boolean staysOld(boolean settles, boolean outages) {
            read(length - 1);
            cluster.run();
            row = "new";
            IntStream.range(0, 200).forEach(i -> cluster.in(4L * i, () -> read(cluster.random.nextInt(length))));
            IntStream.range(0, length).forEach(key -> change(key, outages));
            if (settles) {
                group.settle((policy, write) -> write);
            }
            cluster.run();
            var values = IntStream.range(0, length).mapToObj(this::read).toList();
            cluster.run();
            return values.stream()
                    .anyMatch(value -> !row.equals(value.toCompletableFuture().getNow("none")));
        }

        /** Each entry has a connection of its own, so that the changes of one round arrive far apart. */
        private void change(int key, boolean outages) {
            var link = cluster.new Link();
            link.latencyMillis = 80;
            link.sharesPuts = cluster.random.nextBoolean();
            if (outages && cluster.random.nextBoolean()) {
                cluster.in(cluster.random.nextInt(100), () -> link.brokenUntilMillis = cluster.millis() + 150);
            }
            var cache = new ResultState(link, failure -> {}, evictionRetries);
            var slot = link.slot(key);
            group.collect(() -> cluster.random.nextInt(4) == 0 ? cache.put(slot, row, Set.of()) : cache.evict(slot));
        }
    }
}
