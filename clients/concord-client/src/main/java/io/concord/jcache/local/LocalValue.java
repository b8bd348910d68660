package io.concord.jcache.local;

import io.concord.core.model.Tags;
import io.concord.core.operation.Invalidated.Slot;

/**
 * A value on its way into a local cache.
 *
 * @param weight counts against {@code max-size}
 * @param digest see {@link Slot#digest}
 */
record LocalValue(Object value, Tags tags, long weight, long digest) {
    LocalValue withDigest(long own) {
        return new LocalValue(value, tags, weight, own);
    }
}
