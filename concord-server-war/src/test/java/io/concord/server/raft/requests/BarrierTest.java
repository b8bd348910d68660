package io.concord.server.raft.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Reads share rounds, but only rounds that began after the reads arrived. */
class BarrierTest {
    private final List<CompletableFuture<Void>> rounds = new ArrayList<>();
    private final Barrier barrier = new Barrier(
            () -> {
                var round = new CompletableFuture<Void>();
                rounds.add(round);
                return round;
            },
            Runnable::run,
            () -> false);

    @Test
    void a_read_that_arrives_during_a_round_waits_for_the_next_one() {
        var first = barrier.join();
        var second = barrier.join();

        rounds.get(0).complete(null);

        assertThat(first).isCompleted();
        assertThat(second).isNotDone();
        rounds.get(1).complete(null);
        assertThat(second).isCompleted();
    }

    @Test
    void all_waiting_reads_share_one_round() {
        barrier.join();
        var sharing = List.of(barrier.join(), barrier.join(), barrier.join());

        rounds.get(0).complete(null);
        assertThat(sharing).noneMatch(CompletableFuture::isDone);
        rounds.get(1).complete(null);

        assertThat(rounds).hasSize(2);
        assertThat(sharing).allSatisfy(joined -> assertThat(joined).isCompleted());
    }

    @Test
    void a_failed_round_fails_its_own_reads_but_not_the_next_round() {
        var first = barrier.join();
        var second = barrier.join();

        rounds.get(0).completeExceptionally(new IllegalStateException("lost"));
        rounds.get(1).complete(null);

        assertThat(first).isCompletedExceptionally();
        assertThat(second).isCompleted();
    }

    @Test
    void an_idle_barrier_starts_a_round_at_once() {
        barrier.join();
        rounds.get(0).complete(null);

        barrier.join();

        assertThat(rounds).hasSize(2);
    }

    @Test
    void a_round_that_cannot_start_fails_its_own_reads_but_not_later_ones() {
        var broken = new AtomicBoolean(true);
        var sometimes = new Barrier(
                () -> {
                    if (broken.get()) {
                        throw new StackOverflowError("no room");
                    }
                    return CompletableFuture.completedFuture(null);
                },
                Runnable::run,
                () -> false);

        assertThat(sometimes.join()).isCompletedExceptionally();
        broken.set(false);

        assertThat(sometimes.join()).isCompleted();
    }
}
