package io.concord.spring;

import io.concord.cache.adapter.EngineCache;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;

/** Runs the steps of a load on the thread that waits for it. Later steps run on another executor. */
final class WaitingThread implements Executor {
    private final LinkedBlockingQueue<Runnable> steps = new LinkedBlockingQueue<>();
    private final Executor afterwards;
    private boolean released;
    private boolean stays;

    WaitingThread(Executor afterwards) {
        this.afterwards = afterwards;
    }

    @Override
    public void execute(Runnable step) {
        if (!offer(step)) {
            afterwards.execute(step);
        }
    }

    private synchronized boolean offer(Runnable step) {
        return !released && steps.add(step);
    }

    synchronized void release() {
        offer(() -> {});
        released = true;
    }

    private synchronized boolean isDone() {
        return released && steps.isEmpty();
    }

    /** Runs steps until the release. An interrupt only sets the flag, because no other thread may run the method. */
    void work() {
        while (!isDone()) {
            next().run();
        }
    }

    /** Returns this thread for a caller that will call {@link #runFirst}. */
    Executor held() {
        return new EngineCache.HeldThread() {
            @Override
            public void execute(Runnable step) {
                WaitingThread.this.execute(step);
            }

            @Override
            public void stay() {
                stays = true;
            }
        };
    }

    /** Waits for the first step, and for each that the engine announces through {@link #held}. Runs them, and those that follow at once. */
    void runFirst() {
        do {
            stays = false;
            next().run();
        } while (stays);
        runQueued();
    }

    /** Runs the steps that are due now, and waits for no others. */
    void runQueued() {
        for (var step = steps.poll(); step != null; step = steps.poll()) {
            step.run();
        }
        release();
        work();
    }

    private Runnable next() {
        try {
            return steps.take();
        } catch (InterruptedException e) {
            var step = next();
            Thread.currentThread().interrupt();
            return step;
        }
    }
}
