package io.concord.core.operation;

import io.concord.core.model.Namespace;
import java.util.Optional;

/**
 * The stamp that subscribers must confirm before a write is answered.
 *
 * @param namespace of these subscribers; empty if the write concerns several
 */
public record Invalidation(long stamp, Optional<Namespace> namespace) {}
