package io.concord.raft.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks the promises of consensus during a simulation. All members apply the same command at the same index. A term has one
 * leader. Acknowledged commands are applied and stay; refused ones are not applied. A command takes effect once, even if its
 * client retries it. Operations are linearizable by their index in the log: each one sees everything that was answered before it
 * began.
 */
final class Ledger {
    /** Thrown when a promise is broken. */
    static final class Violation extends AssertionError {
        private static final long serialVersionUID = 1L;

        Violation(String message) {
            super(message);
        }
    }

    private final Map<Long, Long> stateAt = new HashMap<>();
    private final Map<Long, Long> commandAt = new HashMap<>();
    private final Map<Long, Long> indexOf = new HashMap<>();
    private final Map<Long, Long> effectOf = new HashMap<>();
    private final Map<Long, String> leaderOf = new HashMap<>();
    private final Set<Long> refused = new HashSet<>();
    private final Set<String> withOtherDisk = new HashSet<>();
    private long falseAlarms;
    private final Stamps stamps = new Stamps();
    private long highestAnswered;
    private long answers;
    private long leasedReads;
    private long snapshotsInstalled;

    /** Reports the state of a member after an index. */
    void state(String member, long index, long state) {
        var before = stateAt.putIfAbsent(index, state);
        if (before != null && before != state) {
            throw new Violation(member + " has another state than others after index " + index);
        }
    }

    void applied(String member, long index, long command) {
        var before = commandAt.putIfAbsent(index, command);
        if (before != null && before != command) {
            throw new Violation(member + " applies command " + command + " at index " + index + ", others " + before);
        }
        indexOf.putIfAbsent(command, index);
        if (refused.contains(command)) {
            throw new Violation("command " + command + " was refused and is applied at index " + index);
        }
    }

    /** Reports that a command has changed the state. A retry must not change it again. */
    void tookEffect(String member, long index, long command) {
        var before = effectOf.putIfAbsent(command, index);
        if (before != null && before != index) {
            throw new Violation(member + " lets command " + command + " take effect at index " + index
                    + ", where it is a retry: it took effect at index " + before);
        }
    }

    /** Returns the checks of the cluster's time. */
    Stamps stamps() {
        return stamps;
    }

    void leads(String member, long term) {
        var before = leaderOf.putIfAbsent(term, member);
        if (before != null && !before.equals(member)) {
            throw new Violation("term " + term + " has the leaders " + before + " and " + member);
        }
    }

    /** Returns the index that an operation must see if it begins now. */
    long mustSee() {
        return highestAnswered;
    }

    void refused(long command) {
        refused.add(command);
        if (indexOf.containsKey(command)) {
            throw new Violation("command " + command + " was refused and is applied at " + indexOf.get(command));
        }
    }

    /**
     * Reports an acknowledged write.
     *
     * @param index where the write was applied, possibly as a retry
     * @param mustSee result of {@link #mustSee()} before the first attempt
     */
    void written(long command, long index, long mustSee) {
        if (!Long.valueOf(command).equals(commandAt.get(index))) {
            throw new Violation("command " + command + " was acknowledged at index " + index + ", where "
                    + commandAt.get(index) + " is");
        }
        answered("write", effectOf.getOrDefault(command, 0L), mustSee);
    }

    /** Reports a read that was answered from the state after an index. */
    void read(long index, long mustSee) {
        answered("read", index, mustSee);
    }

    void readUnderLease(long index, long mustSee) {
        answered("read under a lease", index, mustSee);
        leasedReads++;
    }

    /** Reports that a member gets an empty disk, a second disk, or an old copy. */
    void gotOtherDisk(String id) {
        withOtherDisk.add(id);
    }

    /** Reports that a member takes its disk for an old copy. */
    void suspectsDisk(String id) {
        if (!withOtherDisk.contains(id)) {
            falseAlarms++;
        }
    }

    long falseAlarms() {
        return falseAlarms;
    }

    long leasedReads() {
        return leasedReads;
    }

    /** Returns the number of answers that have needed a majority. */
    long answers() {
        return answers - leasedReads;
    }

    /** Reports that a member has replaced its state by a snapshot of its leader. */
    void snapshotInstalled() {
        snapshotsInstalled++;
    }

    long snapshotsInstalled() {
        return snapshotsInstalled;
    }

    /** Returns the index at which a command was applied; 0 if it was not. */
    long indexOf(long command) {
        return indexOf.getOrDefault(command, 0L);
    }

    private void answered(String what, long index, long mustSee) {
        if (index < mustSee || (what.equals("write") && index == mustSee)) {
            throw new Violation("a " + what + " took effect at index " + index + ", but when it began, index " + mustSee
                    + " had been answered");
        }
        highestAnswered = Math.max(highestAnswered, index);
        answers++;
    }
}
