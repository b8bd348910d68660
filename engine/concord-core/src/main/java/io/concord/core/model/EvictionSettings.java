package io.concord.core.model;

/**
 * Says whether a namespace is evictable, and has the limits that its application wants. The operator overrides the application, so
 * a restart of the application does not undo a repair.
 *
 * @param entriesMax the application's limit; 0 for none. The operator's is in {@link NamespaceSettings}
 * @param bytesMax likewise
 * @param maxAgeMillis the operator's limit for the age of cached values; 0 for none
 */
public record EvictionSettings(
        Evictable byOperator, Evictable byApplication, long entriesMax, long bytesMax, long maxAgeMillis) {
    public static final EvictionSettings NONE = new EvictionSettings(Evictable.UNSET, Evictable.UNSET, 0, 0);

    public EvictionSettings {
        NamespaceSettings.requireLimits(entriesMax, bytesMax);
        requireMaxAge(maxAgeMillis);
        if (byOperator == Evictable.IF_EMPTY || byApplication == Evictable.IF_EMPTY) {
            throw new InvalidValueException("a namespace is evictable, not evictable or undecided, but not 'if empty'");
        }
    }

    public EvictionSettings(Evictable byOperator, Evictable byApplication, long entriesMax, long bytesMax) {
        this(byOperator, byApplication, entriesMax, bytesMax, 0);
    }

    public static void requireMaxAge(long millis) {
        if (millis != 0) {
            Limits.requireTtl("maximum age", millis);
        }
    }

    /** Returns the statement in force. */
    public Evictable evictable() {
        return byOperator == Evictable.UNSET ? byApplication : byOperator;
    }

    public boolean isEvictable() {
        return evictable() == Evictable.YES;
    }

    /** Returns whether only the entries with {@link CacheTags#LOAD} make room. An application that keeps its loads omits that tag. */
    public boolean evictsOnlyLoads() {
        return !isEvictable() && byOperator != Evictable.NO;
    }

    /** A restore drops entries without {@link CacheKeys} only if the operator has made them evictable. */
    public boolean restoreDropsPlainEntries() {
        return byOperator == Evictable.YES;
    }

    public boolean restoreDrops(Key key) {
        return restoreDropsPlainEntries() || (isEvictable() && CacheKeys.contains(key));
    }

    public EvictionSettings withOperator(Evictable statement) {
        return new EvictionSettings(statement, byApplication, entriesMax, bytesMax, maxAgeMillis);
    }

    public EvictionSettings withMaxAge(long millis) {
        return new EvictionSettings(byOperator, byApplication, entriesMax, bytesMax, millis);
    }

    /** Returns the settings in force: those of the operator, with the application's limits where they have none. */
    public NamespaceSettings under(NamespaceSettings operator) {
        return new NamespaceSettings(
                operator.defaultTtlMillis(),
                operator.entriesMax() > 0 ? operator.entriesMax() : entriesMax,
                operator.bytesMax() > 0 ? operator.bytesMax() : bytesMax);
    }
}
