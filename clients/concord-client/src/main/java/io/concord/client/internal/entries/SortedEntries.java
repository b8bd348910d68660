package io.concord.client.internal.entries;

import io.concord.core.model.CodePointOrder;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map in the order of the store's keys. A change takes logarithmic time, because the new map shares most nodes with the
 * old one. It is a treap (Seidel and Aragon, 1996).
 */
final class SortedEntries<V> extends AbstractMap<String, V> {
    private record Node<V>(
            Map.Entry<String, V> entry,
            int priority,
            @Nullable Node<V> left,
            @Nullable Node<V> right) {
        Node<V> withLeft(@Nullable Node<V> other) {
            return new Node<>(entry, priority, other, right);
        }

        Node<V> withRight(@Nullable Node<V> other) {
            return new Node<>(entry, priority, left, other);
        }

        int compare(String key) {
            return CodePointOrder.compare(key, entry.getKey());
        }
    }

    private final @Nullable Node<V> root;
    private final int size;

    SortedEntries() {
        this(null, 0);
    }

    private SortedEntries(@Nullable Node<V> root, int size) {
        this.root = root;
        this.size = size;
    }

    SortedEntries<V> with(String key, V value) {
        return new SortedEntries<>(insert(root, Map.entry(key, value)), containsKey(key) ? size : size + 1);
    }

    SortedEntries<V> without(String key) {
        return containsKey(key) ? new SortedEntries<>(delete(root, key), size - 1) : this;
    }

    private Node<V> insert(@Nullable Node<V> node, Map.Entry<String, V> entry) {
        if (node == null) {
            return new Node<>(entry, ThreadLocalRandom.current().nextInt(), null, null);
        }
        int order = node.compare(entry.getKey());
        if (order == 0) {
            return new Node<>(entry, node.priority, node.left, node.right);
        }
        var child = insert(order < 0 ? node.left : node.right, entry);
        if (child.priority <= node.priority) {
            return order < 0 ? node.withLeft(child) : node.withRight(child);
        }
        return order < 0 ? child.withRight(node.withLeft(child.right)) : child.withLeft(node.withRight(child.left));
    }

    private @Nullable Node<V> delete(@Nullable Node<V> node, String key) {
        if (node == null) {
            return null;
        }
        int order = node.compare(key);
        if (order == 0) {
            return join(node.left, node.right);
        }
        return order < 0 ? node.withLeft(delete(node.left, key)) : node.withRight(delete(node.right, key));
    }

    private @Nullable Node<V> join(@Nullable Node<V> lower, @Nullable Node<V> higher) {
        if (lower == null || higher == null) {
            return lower == null ? higher : lower;
        }
        return lower.priority > higher.priority
                ? lower.withRight(join(lower.right, higher))
                : higher.withLeft(join(lower, higher.left));
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        var node = root;
        while (node != null && key instanceof String text) {
            int order = node.compare(text);
            if (order == 0) {
                return node.entry.getValue();
            }
            node = order < 0 ? node.left : node.right;
        }
        return null;
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return get(key) != null;
    }

    @Override
    public Set<Map.Entry<String, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return size;
            }

            @Override
            public Iterator<Map.Entry<String, V>> iterator() {
                return new Ascending<>(root);
            }
        };
    }

    private static final class Ascending<V> implements Iterator<Map.Entry<String, V>> {
        private final Deque<Node<V>> path = new ArrayDeque<>();

        Ascending(@Nullable Node<V> root) {
            descend(root);
        }

        private void descend(@Nullable Node<V> from) {
            for (var node = from; node != null; node = node.left) {
                path.push(node);
            }
        }

        @Override
        public boolean hasNext() {
            return !path.isEmpty();
        }

        @Override
        public Map.Entry<String, V> next() {
            var node = path.pop();
            descend(node.right);
            return node.entry;
        }
    }
}
