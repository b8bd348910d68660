package io.concord.server.http.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class StartQueueTest {
    private static final long WAIT_NANOS = Duration.ofSeconds(4).toNanos();

    private long nowNanos;
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final StartQueue queue = new StartQueue(() -> nowNanos);

    @Test
    void a_wait_counts_while_it_lasts_and_for_two_seconds_more() {
        queue.begin(tasks::add);

        nowNanos += StartQueue.INTERVAL.toNanos() + WAIT_NANOS;
        assertThat(queue.waitNanos()).isEqualTo(WAIT_NANOS);

        tasks.remove().run();
        serveFor(Duration.ofSeconds(2));
        assertThat(queue.waitNanos()).isEqualTo(WAIT_NANOS);

        serveFor(StartQueue.INTERVAL);
        assertThat(queue.waitNanos()).isZero();
    }

    @Test
    void a_process_with_little_processor_time_remembers_a_wait_for_longer() {
        queue.begin(tasks::add);
        nowNanos += StartQueue.INTERVAL.toNanos() + WAIT_NANOS;
        tasks.remove().run();

        for (int second = 0; second < 5; second++) {
            nowNanos += Duration.ofSeconds(1).toNanos();
            tasks.remove().run();
        }

        assertThat(queue.waitNanos()).isEqualTo(WAIT_NANOS);
    }

    @Test
    void the_probes_end_after_ten_seconds_without_a_wait() {
        queue.begin(tasks::add);

        serveFor(Duration.ofSeconds(10));
        nowNanos += WAIT_NANOS;

        assertThat(tasks).isEmpty();
        assertThat(queue.waitNanos()).isZero();
    }

    private void serveFor(Duration time) {
        for (long i = 0; i < time.dividedBy(StartQueue.INTERVAL); i++) {
            nowNanos += StartQueue.INTERVAL.toNanos();
            tasks.remove().run();
        }
    }
}
