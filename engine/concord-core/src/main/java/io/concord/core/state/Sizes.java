package io.concord.core.state;

import io.concord.core.model.CacheKeys;
import io.concord.core.model.Entry;
import io.concord.core.model.Key;

/** The size of all entries of a namespace, and of those with {@link CacheKeys}. */
record Sizes(Size all, Size cached) {
    static final Sizes ZERO = new Sizes(Size.ZERO, Size.ZERO);

    static Sizes of(PersistentMap<Key, Entry> entries) {
        var sum = ZERO;
        for (var entry : entries) {
            sum = sum.plus(entry.getKey(), Size.of(entry.getValue()));
        }
        return sum;
    }

    Sizes plus(Key key, Size growth) {
        return new Sizes(all.plus(growth), CacheKeys.contains(key) ? cached.plus(growth) : cached);
    }

    Sizes minus(Sizes other) {
        return new Sizes(all.minus(other.all), cached.minus(other.cached));
    }

    Size plain() {
        return all.minus(cached);
    }
}
