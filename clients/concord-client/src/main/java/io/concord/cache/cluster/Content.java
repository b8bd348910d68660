package io.concord.cache.cluster;

import io.concord.core.model.Tags;
import io.concord.core.model.Value;

/** The value and all tags that a write gives to an entry. */
public record Content(Value value, Tags tags) {}
