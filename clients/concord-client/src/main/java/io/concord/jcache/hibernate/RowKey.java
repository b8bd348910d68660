package io.concord.jcache.hibernate;

import io.concord.jcache.codec.CanonicalKey;
import org.jspecify.annotations.Nullable;

/**
 * The key of an entity, collection or natural id.
 *
 * @param form the same for a row in all JVMs
 * @param original the key that Hibernate has made. Earlier clients store the row under it.
 */
record RowKey(Object form, Object original) implements CanonicalKey {
    @Override
    public byte @Nullable [] serialized() {
        return PlainKeys.serialized(form);
    }

    @Override
    public @Nullable Object alias() {
        return original == form ? null : original;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RowKey key && form.equals(key.form);
    }

    @Override
    public int hashCode() {
        return form.hashCode();
    }

    @Override
    public String toString() {
        return form.toString();
    }
}
