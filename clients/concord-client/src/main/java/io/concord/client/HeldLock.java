package io.concord.client;

import io.concord.client.internal.call.Waiting;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A lock, a permit of a semaphore, or the leadership of an election, which this client holds.
 *
 * <p>The client keeps it until it is closed. A client that is cut off cannot do that, and a process can be paused for so long that
 * another caller gets the lock. So write with {@link #guard}, stop the work when the lock is {@link #lost}, and send the {@link
 * #token} to systems outside of Concord.
 */
public interface HeldLock extends AutoCloseable {
    /** Returns the name of the lock. */
    String name();

    /**
     * Returns the fencing token: a number that is higher than those of all earlier holders. Let another system refuse a token that
     * is lower than the highest that it has seen.
     */
    long token();

    /** Returns name and token, such as {@code nightly;17}, for {@link Entries#guardedBy} or the header {@code Concord-Fence}. */
    String fence();

    /**
     * Returns these entries with writes that the cluster refuses as soon as the lock is lost: {@code
     * lock.guard(concord.entries()).put("report", text)}.
     */
    default <V> Entries<V> guard(Entries<V> entries) {
        return entries.guardedBy(fence());
    }

    /**
     * Returns whether the caller certainly holds the lock. The process can be paused right after that, so this protects no data.
     */
    default boolean isHeld() {
        return !remaining().isZero();
    }

    /** Returns for how long the caller certainly holds the lock, even if the cluster does not answer any more. Zero after a loss. */
    Duration remaining();

    /**
     * Returns a future that completes when the lock is lost, or may soon be. If the client cannot renew a lock, the cluster gives it to
     * another caller a third of its time to live later. The future of a lock never completes if the lock is closed before. That of a
     * {@linkplain Elections#campaign(String, String, java.util.function.Consumer) campaign} completes at each end of the term.
     */
    CompletableFuture<Void> lost();

    /**
     * Sets the remaining time to live of a lock that has its own ({@link Locks#with}). Without a call to {@link #close}, the lock
     * is held until then, even after the client has ended.
     *
     * @throws RefusedException with the code {@code lock-lost} if the lock was lost
     * @throws IllegalStateException if the client renews the lock
     */
    default void extend(Duration ttl) {
        Waiting.forChange(extendAsync(ttl));
    }

    /** Like {@link #extend}. */
    CompletableFuture<Void> extendAsync(Duration ttl);

    /** Releases the lock. If the cluster does not answer in time, the client goes on trying in the background. Never throws. */
    @Override
    void close();

    /** Like {@link #close}. Completes with whether the caller has held the lock until now. */
    CompletableFuture<Boolean> closeAsync();
}
