package io.concord.client;

import io.concord.client.internal.call.Waiting;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Elections, in which one of several instances becomes the leader, and all others can see which. */
public interface Elections {
    /**
     * Makes this client a candidate until the registration is closed. Each time that it becomes the leader, it starts the listener,
     * and stops it at the end of the term.
     *
     * <p>Closing the registration waits for the stop and the release, but no longer than the timeout of an operation. The release
     * always comes after the stop.
     *
     * @param value a text that others can read while this client leads, such as its address
     */
    Registration campaign(String name, String value, LeaderListener listener);

    /**
     * Like {@link #campaign(String, String, LeaderListener)}, with a function for the start:
     *
     * <pre>{@code
     * concord.elections().campaign("scheduler", "node-7", leadership -> {
     *     leadership.lost().thenRun(scheduler::stop);
     *     scheduler.start();
     * });
     * }</pre>
     *
     * <p>The term goes on after the function has returned. At each end of a term, {@link HeldLock#lost} completes: also if the function
     * throws, or if the leadership, the registration or the client is closed. If the function still runs then, its thread is
     * interrupted. The term has stopped when the function and the stages of {@code lost} have returned.
     *
     * @param leads is called on a thread of its own
     */
    Registration campaign(String name, String value, Consumer<HeldLock> leads);

    /** Waits for one term, which is like a lock: see {@link Locks#acquire}. The client is no candidate afterwards. */
    default HeldLock acquire(String name, String value, Duration wait) {
        return Waiting.forLock(acquireAsync(name, value, wait));
    }

    /** Like {@link #acquire}, see {@link Locks#acquireAsync}. */
    CompletableFuture<HeldLock> acquireAsync(String name, String value, Duration wait);

    /** Returns the same elections with another time to live for a leadership, see {@link Locks#with}. */
    Elections with(Ttl ttl);

    /** Returns the leader; empty if there is none now. */
    default Optional<Leader> leader(String name) {
        return Waiting.forRead(leaderAsync(name));
    }

    /** Like {@link #leader}. */
    CompletableFuture<Optional<Leader>> leaderAsync(String name);

    /** Passes the leader to an observer, before this method returns and after each change. */
    default Registration observe(String name, Consumer<Optional<Leader>> observer) {
        return Waiting.forRead(observeAsync(name, observer));
    }

    /** Like {@link #observe}. */
    CompletableFuture<Registration> observeAsync(String name, Consumer<Optional<Leader>> observer);
}
