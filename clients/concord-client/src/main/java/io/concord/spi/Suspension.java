package io.concord.spi;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Suspends the connections of an application between its stop and its next start. Thread-safe. */
public abstract class Suspension {
    private @Nullable Runnable resumption;
    private boolean isEnding;

    /** Returns the application's objects at a stop. Those that are not {@link Suspendable} are ignored. */
    protected abstract Stream<?> beforeStop();

    public synchronized void stop() {
        if (isRunning() && !isEnding) {
            resumption = Suspendable.all(beforeStop());
        }
    }

    public synchronized void start() {
        if (resumption != null) {
            resumption.run();
            resumption = null;
        }
    }

    public synchronized boolean isRunning() {
        return resumption == null;
    }

    /** Keeps the connections open from now on, because the application's last steps may need them. */
    protected final synchronized void beginShutdown() {
        isEnding = true;
        start();
    }
}
