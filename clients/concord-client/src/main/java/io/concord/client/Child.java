package io.concord.client;

import java.util.Optional;

/**
 * An entry or a folder in the result of {@link Entries#browse}.
 *
 * @param name the whole key of the entry, or the whole prefix of the folder, which ends with the separator
 * @param count the number of entries in the folder, at any depth; 1 for an entry
 * @param entry empty for a folder
 */
public record Child<V>(String name, long count, Optional<Entry<V>> entry) {
    /** Returns whether this is a folder. */
    public boolean isFolder() {
        return entry.isEmpty();
    }
}
