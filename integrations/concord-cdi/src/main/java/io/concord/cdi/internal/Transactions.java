package io.concord.cdi.internal;

import io.concord.jcache.api.CacheTransaction;
import org.jspecify.annotations.Nullable;

/** Finds the transaction of the calling thread. */
interface Transactions {
    Transactions NONE = () -> null;

    /** A transaction, with the earliest {@link System#nanoTime} at which it can have begun. */
    record Joined(CacheTransaction changes, long beganNanos) {}

    /** Returns null if the thread has none. */
    @Nullable Joined current();
}
