package io.concord.core.flags;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The flags below a prefix.
 *
 * @param flags by key, in the order of the keys; also invalid ones
 */
public record FlagSet(Map<String, Flag> flags, SharedRules shared) {

    /** Compiles entries, whose keys lack the prefix. The shared rules of a longer prefix are no flag, and are left out. */
    public static FlagSet of(Map<String, Document> entries) {
        var rules = entries.get(SharedRules.KEY);
        var shared = rules == null ? SharedRules.none() : new SharedRules(rules);
        var flags = new TreeMap<String, Flag>();
        entries.forEach((key, document) -> {
            if (!isSharedRules(key)) {
                flags.put(key, new Flag(key, document, shared));
            }
        });
        return new FlagSet(Collections.unmodifiableMap(flags), shared);
    }

    /** Returns whether an entry with this key has shared rules. */
    public static boolean isSharedRules(String key) {
        return ("/" + key).endsWith("/" + SharedRules.KEY);
    }
}
