package io.concord.cache.local;

import io.concord.cache.objects.ValueDigest;
import io.concord.core.model.Key;
import io.concord.core.model.Tags;
import io.concord.core.operation.Invalidated.Slot;
import io.concord.jcache.api.DerivedValue;

/**
 * A value that a local cache is about to store, with its tags, its weight and a hash of its content.
 *
 * @param weight counts against {@code max-size}
 * @param digest see {@link Slot#digest}
 */
record WeighedValue(Object value, Tags tags, long weight, long digest) {
    /** Computes the digest of the value as it is now, with its key and its tags. */
    long digestFor(Key name) {
        return digestFor(name, ValueDigest.ofAll(DerivedValue.plain(value)));
    }

    long digestFor(Key name, ValueDigest whole) {
        var salt = new StringBuilder(name.text());
        tags.forEach(tag -> salt.append(' ').append(tag.fingerprint()));
        return whole.obstacle().isPresent() ? Slot.NO_DIGEST : whole.with(salt.toString());
    }

    WeighedValue withDigest(long own) {
        return new WeighedValue(value, tags, weight, own);
    }
}
