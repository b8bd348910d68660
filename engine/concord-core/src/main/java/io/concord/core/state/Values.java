package io.concord.core.state;

import java.util.Iterator;
import java.util.Map;

/** An iterator over the values of map entries. */
record Values<V>(Iterator<? extends Map.Entry<?, V>> entries) implements Iterator<V> {
    @Override
    public boolean hasNext() {
        return entries.hasNext();
    }

    @Override
    public V next() {
        return entries.next().getValue();
    }
}
