package io.concord.core.state;

import java.util.Iterator;
import java.util.Map;

/** An iterator over the keys of map entries. */
record Keys<K>(Iterator<? extends Map.Entry<K, ?>> entries) implements Iterator<K> {
    @Override
    public boolean hasNext() {
        return entries.hasNext();
    }

    @Override
    public K next() {
        return entries.next().getKey();
    }
}
