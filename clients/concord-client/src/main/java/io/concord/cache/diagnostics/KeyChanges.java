package io.concord.cache.diagnostics;

/** The recent invalidations of a local cache, by the fingerprints of their keys. */
public interface KeyChanges {
    boolean isChangedSince(int fingerprint, long since);

    /** Returns whether the last invalidation of this key was a put with another digest. */
    boolean hasOtherPut(int fingerprint, long digest);

    long lastDigest(int fingerprint);
}
