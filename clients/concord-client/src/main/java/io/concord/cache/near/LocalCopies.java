package io.concord.cache.near;

import io.concord.core.model.Key;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** A near cache that finds entries by the application's key, without a request or a lock. */
public abstract class LocalCopies implements NearCache {
    final NearEntries entries;
    final LongAdder hits = new LongAdder();
    final LongAdder hitsOfGet = new LongAdder();

    LocalCopies(NearEntries entries) {
        this.entries = entries;
    }

    /** Returns the copy of an existing entry if a read may return it now; otherwise null, and the caller uses {@link #read}. */
    public abstract @Nullable Copy find(Object alias);

    /** Counts a read that has returned a copy. */
    public void hit(Copy copy) {
        copy.used();
        hits.increment();
    }

    /** Returns the hits that came through {@link #find}. The callers of {@link #read} count theirs themselves. */
    public final long directHits() {
        return hits.sum() - hitsOfGet.sum();
    }

    @Override
    public final long localHits() {
        return hits.sum();
    }

    /** Lets {@link #find} find the present copy of an entry by the application's key, if that is immutable. */
    public final void alias(Key key, Object alias) {
        entries.alias(key, alias);
    }
}
