package io.concord.core.state;

import io.concord.core.model.Entry;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import java.util.Iterator;

/** The entries of a key range at one revision, in ascending order of keys. Immutable; creating a range copies no entries. */
public final class EntryRange implements Iterable<Entry> {
    private final PersistentMap<Key, Entry> entries;

    EntryRange(PersistentMap<Key, Entry> entries) {
        this.entries = entries;
    }

    static EntryRange of(PersistentMap<Key, Entry> entries, KeyRange keys) {
        return new EntryRange(entries.dropWhile(keys::beginsAfter).takeWhile(key -> !keys.endsBefore(key)));
    }

    /** Returns the number of entries in constant time. */
    public long count() {
        return entries.size();
    }

    /** Returns the entries after a key. */
    public EntryRange after(Key last) {
        return new EntryRange(entries.dropWhile(key -> key.compareTo(last) <= 0));
    }

    @Override
    public Iterator<Entry> iterator() {
        return new Values<>(entries.iterator());
    }
}
