package io.concord.cache.backend;

import io.concord.cache.codec.keys.LocalKeys;
import io.concord.core.model.Key;
import org.jspecify.annotations.Nullable;

/** The entries that a change concerns. */
public sealed interface Scope {
    Scope ALL = new All();

    /**
     * One entry, by its encoded key. Only the name counts for equality.
     *
     * @param local the key of a local value, whose evictions need more than the name
     */
    record One(Key name, LocalKeys.@Nullable Named local) implements Scope {
        public One(Key name) {
            this(name, null);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof One one && name.equals(one.name);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }
    }

    /** The entries of all caches that have a tag. */
    record Tagged(String tag) implements Scope {}

    /** All entries of the cache that have its key prefix. */
    record All() implements Scope {}
}
