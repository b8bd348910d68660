package io.concord.jcache.hibernate;

import io.concord.cache.codec.reflect.CanonicalKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The key of an entity, collection or natural id.
 *
 * @param row the same for a row in all JVMs, in the long {@link IdSpelling}
 * @param form the row in the spelling of its entry. Several are in use, because earlier clients evict only the one that they get.
 * @param original the key that Hibernate has made, and that earlier clients store
 */
record RowKey(Object row, Object form, Object original, List<Object> aliases) implements CanonicalKey {
    /** Wraps a key that needs no correction. */
    RowKey(Object key) {
        this(key, key, key, List.of());
    }

    @Override
    public byte @Nullable [] serialized() {
        return PlainKeys.serialized(form);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RowKey key && row.equals(key.row);
    }

    @Override
    public int hashCode() {
        return row.hashCode();
    }

    @Override
    public String toString() {
        return form.toString();
    }
}
