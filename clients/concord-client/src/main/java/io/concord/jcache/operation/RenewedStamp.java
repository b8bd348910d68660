package io.concord.jcache.operation;

import io.concord.cache.cluster.EntryStore;
import io.concord.core.model.Key;

/** The stamp of a slow load, which advances while its key is unchanged. A busy cache refuses old stamps, because it forgets old changes. */
final class RenewedStamp implements AutoCloseable {
    private static final long PAUSE_MILLIS = 5;

    private final EntryStore<?, ?> store;
    private final Key key;
    private volatile long value;
    private volatile boolean isRefused;
    private volatile boolean closed;

    RenewedStamp(EntryStore<?, ?> store, Key key) {
        this.store = store;
        this.key = key;
        this.value = store.connection().stamp();
        renewLater();
    }

    long value() {
        return value;
    }

    /** Returns whether the cluster does not tell this client its changes. */
    boolean isRefused() {
        return isRefused;
    }

    private void renewLater() {
        Pauses.of(PAUSE_MILLIS).thenRun(this::renew);
    }

    private void renew() {
        if (!closed) {
            KeyChanges.since(value, store, key).thenAccept(changes -> {
                isRefused = changes.stamp() == 0;
                if (changes.areNone()) {
                    value = changes.stamp();
                    renewLater();
                }
            });
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
