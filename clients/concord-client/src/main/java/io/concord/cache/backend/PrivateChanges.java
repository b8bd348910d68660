package io.concord.cache.backend;

import java.util.concurrent.atomic.AtomicInteger;

/** Counts the open transactions that have changes or loads which only they may see. While there are none, a hit need not look for its transaction. */
public final class PrivateChanges {
    // Justification: static, because a transaction can use the caches of several managers.
    private static final AtomicInteger TRANSACTIONS = new AtomicInteger();

    private PrivateChanges() {}

    public static boolean exist() {
        return TRANSACTIONS.get() != 0;
    }

    public static void begin() {
        TRANSACTIONS.incrementAndGet();
    }

    public static void end() {
        TRANSACTIONS.decrementAndGet();
    }
}
