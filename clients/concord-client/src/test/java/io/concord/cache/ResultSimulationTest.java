package io.concord.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.jcache.api.ResultPolicy;
import java.util.EnumSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the promise of cached methods in simulated time. {@code -Dseeds=10000} runs more histories. */
class ResultSimulationTest {
    private static final int SEEDS = Integer.getInteger("seeds", 100);

    private final SimulatedCluster cluster = new SimulatedCluster(1);

    @Test
    void no_call_returns_an_old_value_and_most_calls_do_not_load() {
        for (int seed = 0; seed < SEEDS; seed++) {
            var shop = new SimulatedShop(seed, EnumSet.allOf(Safeguard.class)).run();

            assertThat(shop.faults).as("seed " + seed).isEmpty();
            assertThat(shop.loads).as("seed " + seed).isLessThan(shop.calls * 2 / 3);
        }
    }

    @ParameterizedTest
    @EnumSource(Safeguard.class)
    void a_call_returns_an_old_value_without(Safeguard safeguard) {
        var others = EnumSet.complementOf(EnumSet.of(safeguard));

        var faults = IntStream.range(0, SEEDS)
                .boxed()
                .flatMap(seed -> new SimulatedShop(seed, others).run().faults.stream());

        assertThat(faults.findFirst().orElse("none")).startsWith("old value");
    }

    @ParameterizedTest
    @CsvSource({"true, 30000", "false, 10000"})
    void a_loader_that_hangs_delays_others_for_a_bounded_time(boolean sameInstance, long millis) {
        var link = cluster.new Link();
        ResultPolicy policy = failure -> {};
        var hung = new SharedLoads(new ResultState(link, policy, new EvictionRetries()));
        var other = sameInstance ? hung : new SharedLoads(new ResultState(link, policy, new EvictionRetries()));
        var returnedAt = new AtomicLong();

        hung.readOrLoad(policy, link.slot(1), CompletableFuture::new);
        cluster.in(
                100,
                () -> other.readOrLoad(policy, link.slot(1), () -> CompletableFuture.completedFuture("tea"))
                        .thenRun(() -> returnedAt.set(cluster.millis())));
        cluster.run();

        assertThat(returnedAt).hasValueBetween(millis, millis + 300);
    }

    @ParameterizedTest
    @ValueSource(ints = {EvictionRetries.FAILED_MAX, EvictionRetries.FAILED_MAX + 1})
    void too_many_remembered_evictions_clear_the_cache(int evictions) {
        var link = cluster.new Link();
        var state = new ResultState(link, failure -> {}, new EvictionRetries());
        var call = new ResultCall(state, state.policy());
        call.fill(link.slot(0), "tea", link.stamp());
        cluster.run();

        link.brokenUntilMillis = 500;
        IntStream.rangeClosed(1, evictions).forEach(key -> call.evict(link.slot(key)));
        cluster.run();
        var untouched = call.read(link.slot(0)).toCompletableFuture();
        cluster.run();

        assertThat(untouched.join().value()).isEqualTo(evictions > EvictionRetries.FAILED_MAX ? null : "tea");
    }
}
