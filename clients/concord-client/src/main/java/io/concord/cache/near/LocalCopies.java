package io.concord.cache.near;

import io.concord.core.model.Key;
import org.jspecify.annotations.Nullable;

/** A near cache that finds entries by the application's key, without a request or a lock. */
public interface LocalCopies extends NearCache {
    /** Returns the copy of an existing entry if a read may return it now; otherwise null, and the caller uses {@link #read}. */
    @Nullable Copy find(Object alias);

    /** Counts a read that has returned a copy. */
    void hit(Copy copy);

    /** Returns the hits that came through {@link #find}. The callers of {@link #read} count theirs themselves. */
    long directHits();

    /** Lets {@link #find} find the present copy of an entry by the application's key, if that is immutable. */
    void alias(Key key, Object alias);
}
