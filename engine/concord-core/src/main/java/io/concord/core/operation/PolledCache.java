package io.concord.core.operation;

import io.concord.core.model.Namespace;

/**
 * The invalidations of one cache after a {@link Position}, and its present state. Notices have numbers in place of stamps.
 *
 * @param relayed whether writers may evict with notices
 * @param open the keys of all open announcements of other clients
 */
public record PolledCache(
        Namespace namespace, boolean relayed, Invalidated logged, Invalidated noticed, Invalidated open) {}
