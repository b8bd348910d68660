package io.concord.core.history;

import io.concord.core.model.CodePointOrder;
import io.concord.core.model.EntryName;
import io.concord.core.model.Escaped;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;

/** One key of a namespace, or all keys with a prefix. */
public record Scope(Namespace namespace, String text, boolean isPrefix) {
    public Scope {
        text = isPrefix ? KeyRange.prefix(text).prefix() : new Key(text).text();
    }

    public static Scope of(EntryName name) {
        return new Scope(name.namespace(), name.key().text(), false);
    }

    public static Scope prefix(Namespace namespace, String prefix) {
        return new Scope(namespace, prefix, true);
    }

    /** Returns the entry of a scope that is not a prefix. */
    public EntryName name() {
        return new EntryName(namespace, new Key(text));
    }

    /** Returns the keys of a scope that is a prefix. */
    public KeyRange keys() {
        return KeyRange.prefix(text);
    }

    public boolean contains(EntryName name) {
        var key = name.key().text();
        return namespace.equals(name.namespace()) && (isPrefix ? key.startsWith(text) : key.equals(text));
    }

    /** Returns whether a name comes before all names of this scope. */
    public boolean beginsAfter(EntryName name) {
        int order = name.namespace().compareTo(namespace);
        return order == 0 ? CodePointOrder.compare(name.key().text(), text) < 0 : order < 0;
    }

    /** Returns the scope for messages, escaped. */
    @Override
    public String toString() {
        return (isPrefix ? "prefix '" : "key '") + Escaped.text(text) + "'"
                + (namespace.equals(Namespace.DEFAULT) ? "" : " in namespace '" + namespace + "'");
    }
}
