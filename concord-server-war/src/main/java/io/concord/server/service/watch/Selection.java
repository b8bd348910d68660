package io.concord.server.service.watch;

import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;

/** The keys of a namespace that are watched. */
public sealed interface Selection {
    boolean contains(Key key);

    /** Returns a range that contains the selected keys. */
    KeyRange range();

    /** Selects a single key. */
    record OneKey(Key key) implements Selection {
        @Override
        public boolean contains(Key other) {
            return key.equals(other);
        }

        @Override
        public KeyRange range() {
            return KeyRange.prefix(key.text());
        }
    }

    /** Selects all keys that begin with a prefix; the empty prefix selects every key. */
    record WithPrefix(String prefix) implements Selection {
        @Override
        public boolean contains(Key key) {
            return key.text().startsWith(prefix);
        }

        @Override
        public KeyRange range() {
            return KeyRange.prefix(prefix);
        }
    }
}
