package io.concord.cache.cluster;

import io.concord.cache.backend.Caller;
import io.concord.transport.runtime.RepeatedTask;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Runs the step that follows an answer on the caller's executor. If that executor is delivering the answer, the step runs directly. */
final class Continuation implements Executor {
    private final Caller caller;
    private volatile @Nullable Thread answering;

    Continuation(Caller caller) {
        this.caller = caller;
    }

    /** See {@link Caller#asWaiter}. */
    @Nullable Executor waiter() {
        var waiter = caller.asWaiter();
        return waiter == null ? null : answer -> waiter.execute(new RepeatedTask(() -> receive(answer), waiter));
    }

    private void receive(Runnable answer) {
        answering = Thread.currentThread();
        try {
            answer.run();
        } finally {
            answering = null;
        }
    }

    @Override
    public void execute(Runnable step) {
        if (Thread.currentThread().equals(answering)) {
            step.run();
        } else {
            caller.execute(step);
        }
    }
}
