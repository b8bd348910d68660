package io.concord.core.model;

/** The full name of an entry: its namespace and key. Ordered by namespace, then by key. */
public record EntryName(Namespace namespace, Key key) implements Comparable<EntryName> {
    @Override
    public int compareTo(EntryName other) {
        int order = namespace.compareTo(other.namespace);
        return order == 0 ? key.compareTo(other.key) : order;
    }

    /** Returns the name, escaped for logs. The default namespace is left out. */
    @Override
    public String toString() {
        return namespace.equals(Namespace.DEFAULT) ? key.toString() : namespace + ": " + key;
    }
}
