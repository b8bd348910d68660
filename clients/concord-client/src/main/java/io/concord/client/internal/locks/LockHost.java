package io.concord.client.internal.locks;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The clock, the threads and the leases that locks need. The client has the real ones, and the simulation its own. */
interface LockHost {
    /** Returns the clock for times to live. */
    long nanoTime();

    /** Runs a task later, on a thread that it may block. Returns what cancels it. */
    Runnable after(long nanos, Runnable task);

    /** Runs the application's code soon, on a thread that it may block. */
    void tell(Runnable task);

    /** Returns a thread for the terms of one candidate. */
    TermThread termThread(String name);

    void log(Level level, String message, @Nullable Throwable cause);

    /** Returns an id that no other request has. */
    String newRequestId();

    CompletableFuture<Long> grantLease(Duration ttl);

    CompletableFuture<?> keepLease(long id, Duration timeout);

    CompletableFuture<?> revokeLease(long id);

    /** Returns the keys of the entries that end with a lease. */
    CompletableFuture<List<String>> keysOfLease(long id);

    /** Runs tasks one after the other. */
    interface TermThread extends Executor {
        /** Interrupts the task that runs. */
        void interrupt();

        /** Returns whether the caller is a task of this thread. */
        boolean isCurrent();

        /** Ends the thread after its tasks. */
        void close();
    }
}
