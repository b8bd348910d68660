package io.concord.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Many callers cause no more work than one. */
class SharedResultTest {
    private final List<CompletableFuture<String>> runs = new ArrayList<>();
    private long nanos;
    private final SharedResult<String> shared = new SharedResult<>(this::run, Duration.ofNanos(10), () -> nanos);

    private CompletableFuture<String> run() {
        var run = new CompletableFuture<String>();
        runs.add(run);
        return run;
    }

    @Test
    void callers_share_the_work_however_long_it_takes_and_one_that_gives_up_affects_no_other() {
        var impatient = shared.get();
        nanos = 100;
        var patient = shared.get();

        impatient.complete("gave up");
        runs.get(0).complete("well");

        assertThat(runs).hasSize(1);
        assertThat(patient).isCompletedWithValue("well");
    }

    @Test
    void a_result_is_kept_for_a_while_and_is_the_latest_until_the_next_one_is_ready() {
        assertThat(shared.get()).isNotDone();
        runs.get(0).complete("well");

        nanos = 9;
        assertThat(shared.get()).isCompletedWithValue("well");
        nanos = 10;
        assertThat(shared.get()).isNotDone();
        assertThat(shared.latest(Duration.ofNanos(11))).contains("well");
    }

    @Test
    void a_failure_is_not_kept() {
        var first = shared.get();

        runs.get(0).completeExceptionally(UnavailableException.notNow("this node is stopping"));

        assertThat(first).isCompletedExceptionally();
        assertThat(shared.get()).isNotDone();
    }
}
