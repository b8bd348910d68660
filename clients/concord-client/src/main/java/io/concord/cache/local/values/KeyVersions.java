package io.concord.cache.local.values;

import io.concord.cache.codec.keys.LocalKeys;
import io.concord.core.model.Key;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Lets an instance detect that another one evicts keys whose classes it does not have, as in a rolling deployment. Such an eviction
 * has a name that no key has here. So a change also invalidates <i>version keys</i>: absent keys that stand for the version of its
 * key's classes. The cluster reports only fingerprints, so their high half marks a version key, and their low half tells the version.
 *
 * <p>One in 65,536 other keys looks like a version key, which costs misses. A version has two of them, because it must not look like
 * a known one. One object serves one key prefix of a cache. Thread-safe.
 */
public final class KeyVersions {
    private static final int SUFFIX_CHARS = 6;

    private final int fingerprint;
    private final Map<Long, List<Key>> byVersion = new ConcurrentHashMap<>();
    private final Set<Integer> known = ConcurrentHashMap.newKeySet();

    private volatile @Nullable Key ambiguous;

    KeyVersions(String prefix) {
        this.fingerprint = new Key("0:versions-" + prefix.hashCode()).fingerprint();
    }

    /** Returns the fingerprint of all values whose keys have a version. */
    public int fingerprint() {
        return fingerprint;
    }

    /** Records that this instance has the classes of a key, and returns its version keys. An ambiguous key may equal keys of any version. */
    public List<Key> keysOf(LocalKeys.Named key) {
        if (key.version() == 0) {
            return key.isExact() ? List.of() : List.of(ambiguous());
        }
        return byVersion.computeIfAbsent(key.version(), version -> {
            var both = List.of(keyOf(Long.toHexString(version) + "-1"), keyOf(Long.toHexString(version) + "-2"));
            both.forEach(name -> known.add(name.fingerprint()));
            return both;
        });
    }

    /** Returns whether an invalidation outdates all values whose keys have a version. */
    boolean isForeign(int invalidated) {
        return isMarked(invalidated) && !known.contains(invalidated);
    }

    /** Returns whether an invalidation is certainly no key of the application. */
    boolean isVersion(int invalidated) {
        return isMarked(invalidated)
                && (known.contains(invalidated) || invalidated == ambiguous().fingerprint());
    }

    private Key ambiguous() {
        var found = ambiguous;
        if (found == null) {
            found = keyOf("ambiguous-");
            ambiguous = found;
        }
        return found;
    }

    private boolean isMarked(int other) {
        return (other ^ fingerprint) >>> Short.SIZE == 0;
    }

    /** Tries suffixes until the fingerprint is marked, which takes about a millisecond. All releases must find the same name. */
    private Key keyOf(String version) {
        var beginning = "0:version-" + version;
        long start = 0;
        for (int i = 0; i < beginning.length(); i++) {
            start = Key.continueFingerprint(start, beginning.charAt(i));
        }
        var suffix = new char[SUFFIX_CHARS];
        for (int attempt = 0; ; attempt++) {
            long state = start;
            for (int i = 0; i < suffix.length; i++) {
                suffix[i] = (char) ('a' + ((attempt >>> (4 * i)) & 0xF));
                state = Key.continueFingerprint(state, suffix[i]);
            }
            if (isMarked((int) state) && (int) state != fingerprint) {
                return new Key(beginning + new String(suffix));
            }
        }
    }
}
