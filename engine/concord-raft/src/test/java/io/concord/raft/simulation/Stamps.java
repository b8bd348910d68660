package io.concord.raft.simulation;

import io.concord.raft.consensus.Entry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the cluster's time in every log. From one entry to the next, it must not decrease, and it must not grow by more than the
 * real time between the two stamps. What holds for neighbours holds for any two entries.
 */
final class Stamps {
    private record Place(long index, long term) {}

    private record Stamp(long timeMillis, long trueMillis) {}

    private record Timed(long index, long timeMillis) {}

    private final Map<Place, Stamp> stamps = new HashMap<>();
    private final Set<Timed> timed = new HashSet<>();

    /**
     * Reports an entry that is appended after one of {@code previousTerm}. The first log that gets the entry is that of its
     * leader, at the moment of the stamp.
     */
    void appended(String member, long previousTerm, Entry entry, long trueMillis) {
        var stamp = stamps.computeIfAbsent(
                new Place(entry.index(), entry.term()), place -> new Stamp(entry.timeMillis(), trueMillis));
        timed.add(new Timed(entry.index(), entry.timeMillis()));
        if (stamp.timeMillis() != entry.timeMillis()) {
            throw new Ledger.Violation(member + " has entry " + entry.index() + " of term " + entry.term() + " stamped "
                    + entry.timeMillis() + ", its leader had it " + stamp.timeMillis());
        }
        if (entry.index() > 1) {
            requireInOrder(member, entry.index(), stamps.get(new Place(entry.index() - 1, previousTerm)), stamp);
        }
    }

    private static void requireInOrder(String member, long index, @Nullable Stamp before, Stamp stamp) {
        if (before == null) {
            throw new Ledger.Violation(member + " has entry " + index + " behind one that no leader has made");
        }
        var counted = stamp.timeMillis() - before.timeMillis();
        var passed = stamp.trueMillis() - before.trueMillis();
        if (counted < 0 || counted > passed) {
            throw new Ledger.Violation(member + " has entry " + index + " stamped " + counted
                    + " ms after the one before; really " + passed + " ms had passed");
        }
    }

    /** Reports the time with which a command is applied. */
    void applied(String member, long index, long timeMillis) {
        if (!timed.contains(new Timed(index, timeMillis))) {
            throw new Ledger.Violation(
                    member + " applies entry " + index + " at " + timeMillis + " ms, which is not its stamp");
        }
    }
}
