package io.concord.cache.codec.keys;

import io.concord.cache.codec.text.KeyTags;
import io.concord.core.model.Key;
import io.concord.core.model.Limits;
import java.util.OptionalInt;

/** Computes the fingerprints of serialized keys with a common beginning. Their names would cost as much as loading a row. */
public final class SerializedFingerprints {
    private static final int TAG_LENGTH = 2;
    private static final int BYTES_MAX = (Limits.KEY_BYTES_MAX - TAG_LENGTH) / 4 * 3;
    private static final char[] BASE64URL =
            "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".toCharArray();

    private final int commonBytes;
    private final long common;

    public SerializedFingerprints(byte[] beginning) {
        long tag = Key.continueFingerprint(Key.continueFingerprint(0, KeyTags.SERIALIZED), KeyTags.MARK);
        this.commonBytes = beginning.length / 3 * 3;
        this.common = withBase64(tag, beginning, 0, commonBytes);
    }

    /** Returns the fingerprint of the key's name; empty if that name may be a digest. */
    public OptionalInt of(byte[] key) {
        return key.length > BYTES_MAX
                ? OptionalInt.empty()
                : OptionalInt.of((int) withBase64(common, key, commonBytes, key.length));
    }

    /** Adds the characters that {@link KeyWriter} writes for the bytes: four for each group of three, without padding. */
    private static long withBase64(long before, byte[] bytes, int from, int to) {
        long state = before;
        for (int i = from; i < to; i += 3) {
            boolean hasSecond = i + 1 < to;
            boolean hasThird = i + 2 < to;
            int second = hasSecond ? bytes[i + 1] & 0xff : 0;
            int third = hasThird ? bytes[i + 2] & 0xff : 0;
            int group = (bytes[i] << 16) | (second << 8) | third;
            state = withDigit(withDigit(state, group >> 18), group >> 12);
            state = hasSecond ? withDigit(state, group >> 6) : state;
            state = hasThird ? withDigit(state, group) : state;
        }
        return state;
    }

    private static long withDigit(long state, int bits) {
        return Key.continueFingerprint(state, BASE64URL[bits & 0x3f]);
    }
}
