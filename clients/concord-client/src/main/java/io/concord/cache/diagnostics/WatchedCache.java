package io.concord.cache.diagnostics;

import io.concord.core.model.Key;

/** A local cache, as its {@link MisuseListener} sees it. */
public interface WatchedCache {
    String name();

    /** Returns the time in nanoseconds. */
    long clock();

    boolean isLeased();

    Key nameOf(Object key);

    KeyChanges changes();

    /** Returns the signs that all views of the cache share. */
    StateSigns signs();

    /** Logs "cache 'name' fact: reason", once for each fact. */
    void warnOnce(String fact, String reason);

    boolean hasWarned(String fact);

    /** Shows a problem to operators. */
    void report(String problem);
}
