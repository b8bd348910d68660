package io.concord.cache.local;

import io.concord.cache.diagnostics.KeyChanges;
import io.concord.cache.diagnostics.StateSigns;
import io.concord.cache.diagnostics.WatchedCache;
import io.concord.core.model.Key;

/** Shows a local cache to its warnings, which cannot change it. */
record WatchedBackend(LocalBackend entries) implements WatchedCache {
    @Override
    public String name() {
        return entries.name();
    }

    @Override
    public long clock() {
        return entries.clock();
    }

    @Override
    public boolean isLeased() {
        return entries.isLeased();
    }

    @Override
    public Key nameOf(Object key) {
        return entries.keys().name(entries.cluster.stored(key)).name();
    }

    @Override
    public KeyChanges changes() {
        return entries.cache.changed;
    }

    @Override
    public StateSigns signs() {
        return entries.cache.signs;
    }

    @Override
    public void warnOnce(String fact, String reason) {
        entries.cache.warnOnce(fact, reason);
    }

    @Override
    public boolean hasWarned(String fact) {
        return entries.cache.hasWarned(fact);
    }

    @Override
    public void report(String problem) {
        entries.cluster.activity().problem(problem);
    }
}
