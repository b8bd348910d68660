package io.concord.core.model;

import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tells the entries of a cache from the <i>plain</i> entries of its namespace, such as configuration and locks. A cache's key
 * begins with one character for its type, and a colon. Commands of the log depend on this rule, so it never changes.
 */
public final class CacheKeys {
    /** The keys of each type, in ascending order. */
    public static final List<KeyRange> RANGES = IntStream.rangeClosed('#', 'z')
            .filter(CacheKeys::isType)
            .mapToObj(type -> KeyRange.prefix((char) type + ":"))
            .toList();

    /** Begins the plain keys of <i>marks</i>. A mark names the keys whose rows are being committed. It expires, but is not evicted. */
    public static final String MARK_PREFIX = "concord-changing/";

    /** No cached value has such a key. Deleting this range drops all local values and running loads, and no entry. */
    public static final KeyRange LOCAL_VALUES = KeyRange.prefix("#:local values");

    /** No cached value has this key. After its deletion, local caches store no load that has begun before. Only the values of ambiguous keys go. */
    public static final Key RUNNING_LOADS = new Key("0:running-loads");

    /** No cached value has this key. Its deletion clears a local cache unless all its keys are whole numbers, short texts or UUIDs. */
    public static final Key COMPLEX_KEYS = new Key("0:complex-keys");

    private static final String STAND_IN = "0:fingerprint-";
    private static final Pattern STAND_INS = Pattern.compile(STAND_IN + "[0-9a-f]{8}");

    private CacheKeys() {}

    /** Returns a key whose deletion drops the local values of a private key, from format level 5 on. It reveals only the fingerprint. */
    public static Key standInFor(Key key) {
        return new Key(STAND_IN + HexFormat.of().toHexDigits(key.fingerprint()));
    }

    public static boolean isStandIn(Key key) {
        return key.text().startsWith(STAND_IN) && STAND_INS.matcher(key.text()).matches();
    }

    /** Returns the fingerprint that a change of this key invalidates. */
    public static int invalidatedBy(Key key) {
        return isStandIn(key) ? HexFormat.fromHexDigits(key.text().substring(STAND_IN.length())) : key.fingerprint();
    }

    public static boolean contains(Key key) {
        var text = key.text();
        return text.length() > 1 && text.charAt(1) == ':' && isType(text.charAt(0));
    }

    /** Returns whether a range can contain a key of a cache. */
    public static boolean overlaps(KeyRange keys) {
        var from = keys.from();
        return RANGES.stream()
                .anyMatch(type -> Stream.of(type.prefix(), keys.prefix(), from == null ? "" : from.text())
                        .anyMatch(first -> first.startsWith(type.prefix()) && keys.contains(new Key(first))));
    }

    /** Returns the keys that follow all keys with the type of this cache key. */
    public static KeyRange afterTypeOf(Key key) {
        return new KeyRange("", new Key(key.text().charAt(0) + ";"), null);
    }

    private static boolean isType(int character) {
        return character == '#' || (character <= 'z' && Character.isLetterOrDigit(character));
    }
}
