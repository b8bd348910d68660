package io.concord.cli.transfer;

import io.concord.core.model.InvalidValueException;
import io.concord.core.model.Key;
import org.jspecify.annotations.Nullable;

/**
 * The entries that an import takes from a source, and their target.
 *
 * @param namespace null for the one that the source names, or else the default
 * @param prefix selects among whole keys, and comes before names
 * @param to replaces the prefix
 * @param leaseTtl the time to live of entries that had a lease; null to leave them out
 */
record Selection(
        @Nullable String namespace,
        String prefix,
        String to,
        @Nullable String leaseTtl) {
    /** Returns the selection for the options of a command. */
    static Selection of(EntrySource source, @Nullable String namespace, String prefix, @Nullable String to) {
        var target = to == null ? prefix : to;
        if (!source.hasWholeKeys()) {
            return new Selection(namespace, "", Prefixes.folder(target), null);
        }
        Prefixes.requireSameEnd(prefix, target);
        return new Selection(namespace, prefix, target, null);
    }

    Selection withLeaseTtl(@Nullable String ttl) {
        return new Selection(namespace, prefix, to, ttl);
    }

    /** Returns the key in the cluster of an entry that has the prefix. */
    Key key(FileEntry entry) {
        try {
            return new Key(to + entry.key().substring(prefix.length()));
        } catch (InvalidValueException e) {
            throw new FileMistake(
                    entry.line(), FileMistake.quoted(entry.key()) + " does not give a valid key: " + e.getMessage());
        }
    }
}
