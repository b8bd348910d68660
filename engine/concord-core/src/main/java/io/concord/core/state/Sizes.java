package io.concord.core.state;

import io.concord.core.model.CacheKeys;
import io.concord.core.model.CacheTags;
import io.concord.core.model.Entry;
import io.concord.core.model.Key;
import org.jspecify.annotations.Nullable;

/** The size of all entries of a namespace, of those with {@link CacheKeys}, and of those with {@link CacheTags#LOAD}. */
record Sizes(Size all, Size cached, Size loaded) {
    static final Sizes ZERO = new Sizes(Size.ZERO, Size.ZERO, Size.ZERO);

    static Sizes of(PersistentMap<Key, Entry> entries) {
        var sum = ZERO;
        for (var entry : entries) {
            sum = sum.plus(entry.getValue());
        }
        return sum;
    }

    Sizes plus(Entry entry) {
        return changed(entry, Size.of(entry));
    }

    Sizes minus(@Nullable Entry entry) {
        return entry == null ? this : changed(entry, Size.ZERO.minus(Size.of(entry)));
    }

    Sizes minus(Sizes other) {
        return new Sizes(all.minus(other.all), cached.minus(other.cached), loaded.minus(other.loaded));
    }

    private Sizes changed(Entry entry, Size growth) {
        return new Sizes(
                all.plus(growth),
                CacheKeys.contains(entry.key()) ? cached.plus(growth) : cached,
                CacheTags.isLoad(entry) ? loaded.plus(growth) : loaded);
    }

    Size plain() {
        return all.minus(cached);
    }
}
