package io.concord.client;

import java.util.Optional;

/**
 * A change of an entry.
 *
 * @param type what happened to the entry
 * @param key the key of the entry
 * @param revision the revision of the store that the change has made; changes of one transaction have the same
 * @param entry the entry after the change; empty if it was deleted or has expired
 * @param previous the entry before the change; empty if there was none, or if the cluster has forgotten it
 */
public record Change<V>(Type type, String key, long revision, Optional<Entry<V>> entry, Optional<Entry<V>> previous) {
    /** The kinds of changes. */
    public enum Type {
        PUT,
        DELETE,
        EXPIRE
    }
}
