package io.concord.cache.codec.values;

import io.concord.cache.codec.keys.LongKeys;
import io.concord.core.model.Entry;

/** Estimates the memory that decoded values need. */
public final class ValueSizes {
    private ValueSizes() {}

    /**
     * Returns the approximate bytes of a value without compression. The length of a text or an array counts directly, because a
     * format of the application may compress, too.
     *
     * @param decoded the value that was read from the entry
     */
    public static long uncompressedBytes(Entry entry, Object decoded) {
        if (decoded instanceof String text) {
            return text.length();
        }
        if (decoded instanceof byte[] bytes) {
            return bytes.length;
        }
        return TaggedValueCodec.uncompressedBytes(LongKeys.valueOf(entry.key(), entry.value()));
    }
}
