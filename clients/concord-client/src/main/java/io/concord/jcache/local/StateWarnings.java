package io.concord.jcache.local;

import io.concord.cache.adapter.LocalEntries;
import io.concord.cache.adapter.Repetitions;

/** Warns once of each operation of JCache that sees only this instance. The engine has the warnings about reads and puts. Thread-safe. */
final class StateWarnings {
    private final LocalEntries entries;
    private final Repetitions emptyRuns = new Repetitions();

    StateWarnings(LocalEntries entries) {
        this.entries = entries;
    }

    /** Notes that a processor has left an absent entry alone. */
    void foundNothing(Object key) {
        if (emptyRuns.isRepeated(key)) {
            entries.warnOnce(
                    "evicts a key again and again, because an entry processor finds no entry",
                    "the processor might remove the entry of another instance. To read, call get");
        }
    }

    void compared() {
        entries.warnOnce(
                "has local values, so putIfAbsent and replace are atomic only within each instance",
                "two instances can both succeed. " + entries.remedyForState());
    }

    void iterated() {
        entries.warnOnce(
                "has local values, so its iterator finds only the entries of this instance",
                "a loop that removes entries misses the keys that only other instances have; call clear instead. "
                        + entries.remedyForState());
    }
}
