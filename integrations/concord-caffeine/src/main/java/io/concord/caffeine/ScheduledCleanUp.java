package io.concord.caffeine;

import io.concord.cache.adapter.LocalEntries;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Frees expired values once a second while the cache has values. The engine's own timer stops after an idle minute. Thread-safe. */
final class ScheduledCleanUp {
    private final Options options;
    private final LocalEntries entries;
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    ScheduledCleanUp(Options options, LocalEntries entries) {
        this.options = options;
        this.entries = entries;
    }

    /** Call it for each stored value. It runs no code of the application on this thread. */
    void start() {
        var scheduler = options.scheduler();
        if (scheduler != null && !isScheduled.getAndSet(true)) {
            var pool = ForkJoinPool.commonPool();
            pool.execute(() -> {
                try {
                    var unused = scheduler.schedule(pool, this::run, 1, TimeUnit.SECONDS);
                } catch (RuntimeException e) {
                    isScheduled.set(false);
                    options.warn("the scheduler has refused the removal of expired values", e);
                }
            });
        }
    }

    private void run() {
        entries.cleanUp();
        isScheduled.set(false);
        if (entries.size() > 0) {
            start();
        }
    }
}
