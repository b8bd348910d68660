package io.concord.core.protocol.batch;

import io.concord.core.model.Key;
import java.util.HexFormat;

/**
 * The claims by which one client at a time passes a key to its {@code CacheWriter}. They name keys that have no entry. A member of
 * an earlier release treats them as the claims of loads.
 */
public final class WriterClaims {
    /** A dead client keeps its claim for this time, which is below the default timeout of the waiting clients. */
    public static final int MILLIS = 3_000;

    /** This time marks a renewal, which a new leader grants before any new claim. */
    public static final int RENEWAL_MILLIS = MILLIS + 1;

    private static final String SUFFIX = " concord-writer";
    private static final int KEPT_CODE_POINTS_MAX = 240;

    private WriterClaims() {}

    /** Returns the key that the writer of an entry claims. It begins like the entry's key, so a permission for a prefix covers it. */
    public static Key ofHolder(Key entry) {
        return beside(entry, "");
    }

    /** Returns the key that the next writer claims while it waits. */
    public static Key ofNext(Key entry) {
        return beside(entry, " next");
    }

    public static boolean contains(BatchOperation.Claim claim) {
        return claim.at().key().text().endsWith(SUFFIX);
    }

    private static Key beside(Key entry, String role) {
        var text = new StringBuilder();
        entry.text().codePoints().limit(KEPT_CODE_POINTS_MAX).forEach(text::appendCodePoint);
        return new Key(text + " " + HexFormat.of().toHexDigits(entry.fingerprint()) + role + SUFFIX);
    }
}
