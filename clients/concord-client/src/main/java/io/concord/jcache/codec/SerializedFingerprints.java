package io.concord.jcache.codec;

import io.concord.core.model.Key;
import io.concord.core.model.Limits;
import java.util.Arrays;
import java.util.OptionalInt;

/** Computes the fingerprints of serialized keys with a common beginning. Their names would cost as much as loading a row. */
public final class SerializedFingerprints {
    private static final String TAG = "" + KeyTags.SERIALIZED + KeyTags.MARK;
    private static final int BYTES_MAX = (Limits.KEY_BYTES_MAX - TAG.length()) / 4 * 3;

    private final int commonBytes;
    private final long common;

    public SerializedFingerprints(byte[] beginning) {
        // Base64 encodes groups of three bytes.
        this.commonBytes = beginning.length / 3 * 3;
        this.common = Key.continueFingerprint(0, TAG + base64(beginning, 0, commonBytes));
    }

    /** Returns the fingerprint of the key's name; empty if that name may be a digest. */
    public OptionalInt of(byte[] key) {
        return key.length > BYTES_MAX
                ? OptionalInt.empty()
                : OptionalInt.of((int) Key.continueFingerprint(common, base64(key, commonBytes, key.length)));
    }

    private static String base64(byte[] bytes, int from, int to) {
        return KeyWriter.BASE64.encodeToString(Arrays.copyOfRange(bytes, from, to));
    }
}
