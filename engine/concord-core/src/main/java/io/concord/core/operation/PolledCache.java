package io.concord.core.operation;

import io.concord.core.model.Namespace;

/**
 * The invalidations of one cache after a {@link Position}, and its present state. Notices have numbers in place of stamps.
 *
 * @param relayed whether writers may evict with notices
 * @param open the keys of all open write intents of other clients
 * @param leftovers none unless the cache is relayed
 */
public record PolledCache(
        Namespace namespace,
        boolean relayed,
        Invalidated logged,
        Invalidated noticed,
        Invalidated open,
        Leftovers leftovers) {
    public PolledCache(
            Namespace namespace, boolean relayed, Invalidated logged, Invalidated noticed, Invalidated open) {
        this(namespace, relayed, logged, noticed, open, Leftovers.NONE);
    }
}
