package io.concord.client;

import java.util.Optional;

/**
 * An entry whose value, content type or tags differ between two states.
 *
 * @param before the entry in the first state; empty if there is none
 * @param after the entry in the second state; empty if there is none
 */
public record Difference<V>(
        String namespace, String key, ChangeKind kind, Optional<Entry<V>> before, Optional<Entry<V>> after) {}
