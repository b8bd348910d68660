package io.concord.jcache.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.jcache.api.CacheTransaction;
import io.concord.jcache.api.CacheTransaction.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes a chain of entries in simulated time, while readers build each entry from the one before. */
class ChangeSetTest {
    private static final int SEEDS = Integer.getInteger("seeds", 100);

    @ParameterizedTest
    @CsvSource({"2, 0, false", "5, 0, false", "2, 9, false", "4, 9, false", "8, 3, false", "2, 0, true", "5, 2, true"})
    void no_entry_of_a_chain_stays_old(int length, int splits, boolean outage) {
        assertThat(IntStream.range(0, SEEDS).filter(seed -> new Chain(seed, length).staysOld(true, splits, outage)))
                .isEmpty();
    }

    @Test
    void an_entry_stays_old_if_the_changes_go_one_by_one() {
        assertThat(IntStream.range(0, SEEDS).anyMatch(seed -> new Chain(seed, 2).staysOld(false, 0, false)))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 100, 1_000})
    void a_transaction_sends_one_batch_before_its_commit_and_one_after_it(int evictions) {
        var cluster = new SimulatedCluster(1);
        var link = cluster.new Link();
        var cache = new ResultState(link, failure -> {}, new EvictionRetries());
        var transaction = CacheTransaction.collecting(null);

        IntStream.range(0, evictions)
                .forEach(key -> transaction.write(false, () -> cache.evict(link.slot(key)), stage -> {}));
        assertThat(link.batches).isZero();
        transaction.beforeCommit();
        cluster.run();
        assertThat(link.batches).isOne();
        var ended = transaction.end(Outcome.COMMITTED, part -> {});
        cluster.run();

        assertThat(ended).isCompleted();
        assertThat(link.batches).isEqualTo(2);
    }

    private static final class Chain {
        private final SimulatedCluster cluster;
        private final SimulatedCluster.Link reading;
        private final ResultState reader;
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

        boolean staysOld(boolean together, int splits, boolean outage) {
            read(length - 1);
            cluster.run();
            row = "new";
            IntStream.range(0, 400).forEach(i -> cluster.in(4L * i, () -> read(cluster.random.nextInt(length))));
            var link = cluster.new Link();
            link.latencyMillis = 80;
            link.splits = splits;
            if (outage) {
                cluster.in(cluster.random.nextInt(100), () -> link.brokenUntilMillis = cluster.millis() + 150);
            }
            change(link, together);
            cluster.run();
            var values = IntStream.range(0, length).mapToObj(this::read).toList();
            cluster.run();
            return values.stream()
                    .anyMatch(value -> !row.equals(value.toCompletableFuture().getNow("none")));
        }

        private void change(SimulatedCluster.Link link, boolean together) {
            var cache = new ResultState(link, failure -> {}, new EvictionRetries());
            var call = CacheTransaction.collecting(null);
            var slots = new ArrayList<>(
                    IntStream.range(0, length).mapToObj(link::slot).toList());
            Collections.shuffle(slots, cluster.random);
            for (var slot : slots) {
                call.write(
                        !together,
                        () -> cluster.random.nextInt(4) == 0 ? cache.put(slot, row, Set.of()) : cache.evict(slot),
                        stage -> {});
            }
            if (together) {
                call.settle();
            }
        }
    }
}
