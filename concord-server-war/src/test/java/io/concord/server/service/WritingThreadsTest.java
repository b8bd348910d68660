package io.concord.server.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The pool when the system provides no more threads, as in a container that limits them. */
class WritingThreadsTest {
    private final AtomicBoolean none = new AtomicBoolean();
    private final AtomicLong nanos = new AtomicLong();
    private final WritingThreads threads = new WritingThreads(2, 10, nanos::get, task -> {
        if (none.get()) {
            throw new OutOfMemoryError("unable to create native thread");
        }
        return new Thread(task);
    });

    @AfterEach
    void close() {
        threads.close(1_000);
    }

    @Test
    void a_task_is_run_by_an_existing_thread_if_no_new_one_can_start() {
        var held = new CountDownLatch(1);
        var done = new AtomicInteger();
        threads.execute(() -> awaitUninterrupted(held));
        none.set(true);

        threads.execute(done::incrementAndGet);
        nanos.addAndGet(2 * WritingThreads.HELD_NANOS);
        threads.replaceHeldThreads();
        assertThat(done).hasValue(0);
        held.countDown();

        await().until(() -> done.get() == 1);
    }

    @Test
    void waiting_tasks_run_once_new_threads_can_start() {
        var done = new AtomicInteger();
        none.set(true);
        threads.execute(done::incrementAndGet);
        threads.replaceHeldThreads();
        assertThat(done).hasValue(0);
        none.set(false);

        threads.replaceHeldThreads();

        await().until(() -> done.get() == 1);
    }

    private static void awaitUninterrupted(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
