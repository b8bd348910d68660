package io.concord.core.state;

import io.concord.core.model.Entry;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;
import org.jspecify.annotations.Nullable;

/**
 * Counts the memory that an old view retains: its entries and kept changes that the store no longer has. It holds only the newest
 * state that it has seen. For one thread at a time.
 */
public final class RetainedMemory {
    private final long revision;
    private final @Nullable Namespace namespace;
    private final KeyRange keys;
    private final long restoreId;
    private final long restoreBytes;
    private State seen;
    private long bytes;

    private RetainedMemory(State state, @Nullable Namespace namespace, KeyRange keys, Restores restores) {
        this.revision = state.revision();
        this.namespace = namespace;
        this.keys = keys;
        this.restoreId = restores.lastId();
        this.restoreBytes = restores.memoryBytes();
        this.seen = state;
    }

    /** Counts for a reader of the whole view. */
    public static RetainedMemory of(KeyspaceView view) {
        return new RetainedMemory(view.state(), null, KeyRange.ALL, view.state().restores());
    }

    /** Counts for a reader that holds only one {@link KeyspaceView#range}. */
    public static RetainedMemory of(KeyspaceView view, Namespace namespace, KeyRange keys) {
        return new RetainedMemory(view.state(), namespace, keys, Restores.NONE);
    }

    /** Returns the memory as of the last {@link #update}, estimated like {@link KeyspaceView#memoryBytes}. */
    public long bytes() {
        return bytes + (seen.restores().find(restoreId) == null ? restoreBytes : 0);
    }

    /** Catches up with a later view, in time proportional to the changes since the last call. */
    public void update(KeyspaceView later) {
        var now = later.state();
        seen.contents().spaces().forEachChanged(now.contents().spaces(), (name, before, after) -> {
            if (namespace == null || namespace.equals(name)) {
                before.entries()
                        .forEachChanged(
                                after == null ? PersistentMap.empty() : after.entries(),
                                (key, entry, successor) -> count(entry, successor));
            }
        });
        if (namespace == null) {
            seen.history().newestFirst().forEachChanged(now.history().newestFirst(), (at, change, successor) -> {
                if (change.revision() <= revision) {
                    bytes += History.bytesOf(change) - (successor == null ? 0 : History.bytesOf(successor));
                }
            });
        }
        seen = now;
    }

    /** Drops the last state seen, which would otherwise become an old view itself. */
    public void stop() {
        seen = State.empty(seen.bounds());
    }

    // Justification: an entry with a new time to live shares its value, but an equal value takes memory of its own.
    @SuppressWarnings("ReferenceEquality")
    private void count(Entry entry, @Nullable Entry successor) {
        boolean isTouched =
                successor != null && successor.revision() == entry.revision() && successor.value() == entry.value();
        if (entry.revision() <= revision && !isTouched && keys.contains(entry.key())) {
            bytes += Size.of(entry).memoryBytes();
        }
    }
}
