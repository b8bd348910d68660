package io.concord.core.state;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Map;

/** An iterator over a map in ascending order of keys. */
final class AscendingIterator<K extends Comparable<? super K>, V> implements Iterator<Map.Entry<K, V>> {
    private final ArrayDeque<PersistentMap<K, V>> ahead = new ArrayDeque<>();
    private PersistentMap<K, V> leaf;
    private int next;

    AscendingIterator(PersistentMap<K, V> map) {
        this.leaf = firstLeaf(map);
    }

    @Override
    public boolean hasNext() {
        return next < leaf.width() || !ahead.isEmpty();
    }

    @Override
    public Map.Entry<K, V> next() {
        if (next == leaf.width()) {
            leaf = firstLeaf(ahead.pop());
            next = 0;
        }
        return leaf.entry(next++);
    }

    private PersistentMap<K, V> firstLeaf(PersistentMap<K, V> map) {
        var node = map;
        while (node.height() > 0) {
            for (int at = node.width() - 1; at > 0; at--) {
                ahead.push(node.child(at));
            }
            node = node.child(0);
        }
        return node;
    }
}
