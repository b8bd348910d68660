package io.concord.core.access;

import io.concord.core.model.EntryName;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;
import java.util.Optional;

/** A permission that a caller needs for an operation. {@code toString} describes it for messages. */
public sealed interface Permission {
    Verb verb();

    static Permission of(Verb verb, EntryName at) {
        return new OneKey(verb, at);
    }

    static Permission of(Verb verb, Namespace namespace, KeyRange keys) {
        return new Keys(verb, Optional.of(namespace), keys);
    }

    /** Needs the verb on all keys of a namespace. */
    static Permission whole(Verb verb, Namespace namespace) {
        return of(verb, namespace, KeyRange.ALL);
    }

    /** Needs the verb on all keys of all namespaces, including future ones. */
    static Permission everything(Verb verb) {
        return new Keys(verb, Optional.empty(), KeyRange.ALL);
    }

    /** Needs the verb on at least one key of a namespace. */
    static Permission some(Verb verb, Namespace namespace) {
        return new Some(verb, Optional.of(namespace));
    }

    /** Needs the verb on at least one key of any namespace. */
    static Permission anything(Verb verb) {
        return new Some(verb, Optional.empty());
    }

    /** One key. */
    record OneKey(Verb verb, EntryName at) implements Permission {
        @Override
        public String toString() {
            return verb.text() + " '" + at.key() + "' in namespace '" + at.namespace() + "'";
        }
    }

    /**
     * All keys of a range, whether entries exist or not. For a range that contains no keys, permission for any key of the
     * namespace is enough, but required, so that callers without one learn nothing about the namespace.
     *
     * @param namespace empty for all
     */
    record Keys(Verb verb, Optional<Namespace> namespace, KeyRange keys) implements Permission {
        @Override
        public String toString() {
            return verb.text() + " " + (keys.isAll() ? "all keys" : "all keys of that range") + " in "
                    + namespace.map(name -> "namespace '" + name + "'").orElse("all namespaces");
        }
    }

    /** At least one key, whichever it is. */
    record Some(Verb verb, Optional<Namespace> namespace) implements Permission {
        @Override
        public String toString() {
            return verb.text() + " any key"
                    + namespace.map(name -> " in namespace '" + name + "'").orElse("");
        }
    }
}
