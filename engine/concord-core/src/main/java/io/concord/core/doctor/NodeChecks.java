package io.concord.core.doctor;

import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.TreeSet;

/** The faults that a node finds in itself, or in its connections. */
public final class NodeChecks {
    /** Says where an operator sets the heap. */
    public static final String MORE_MEMORY =
            "give every member more memory, one at a time: raise -Xmx in the line JVM_ARGS of its concord.env,"
                    + " or the memory limit of its container";

    private NodeChecks() {}

    public static Fault stopped(String node, String reason) {
        return new Fault(Check.STATE, node, Severity.UNREADY, "the node has stopped itself: " + reason);
    }

    public static Fault statesDiffer(String node, String alarm) {
        return new Fault(Check.STATE, node, Severity.DEGRADED, alarm);
    }

    public static Fault diskFull(String node) {
        return new Fault(
                Check.DISK,
                node,
                Severity.DEGRADED,
                "its disk has no room for the next snapshot, so all members refuse writes except deletions");
    }

    public static Fault memoryFull(String node) {
        return new Fault(
                Check.MEMORY,
                node,
                Severity.DEGRADED,
                "the store has filled its memory, so all members refuse writes that add data");
    }

    public static Fault memoryFullForCaches(String node) {
        return new Fault(
                Check.MEMORY,
                node,
                Severity.DEGRADED,
                "the store has filled " + Thresholds.MEMORY_PERCENT_CACHES_END
                        + " % of its memory, so caches refuse new entries");
    }

    public static Fault standstill(String node, Duration time) {
        return lacksProgress(
                node,
                "this node has made no progress for " + time.toSeconds()
                        + " s: its disk hangs, or it is restoring a large snapshot");
    }

    public static Fault cannotCatchUp(String node, String obstacle) {
        return lacksProgress(node, "this node cannot catch up: " + obstacle);
    }

    /**
     * Checks a node that follows a leader.
     *
     * @param isConfirmed whether it has applied all that was committed before its start
     */
    public static Optional<Fault> catchingUp(String node, Optional<Long> lag, long lagMax, boolean isConfirmed) {
        if (lag.orElse(0L) > lagMax) {
            return Optional.of(lacksProgress(
                    node,
                    "catching up: " + lag.get() + " entries behind the leader, at most " + lagMax + " are allowed"));
        }
        if (!isConfirmed) {
            return Optional.of(lacksProgress(node, "applying entries that were written before this node started"));
        }
        return lag.isPresent()
                ? Optional.empty()
                : Optional.of(lacksProgress(node, "waiting to hear from the leader how far behind this node is"));
    }

    private static Fault lacksProgress(String node, String text) {
        return new Fault(Check.PROGRESS, node, Severity.UNREADY, text);
    }

    public static Fault secondProcess(String member, Collection<String> addresses) {
        return new Fault(
                Check.PROCESS,
                member,
                Severity.DEGRADED,
                "a second process has this id; the processes are at " + String.join(" and ", new TreeSet<>(addresses)));
    }

    static Finding finding(Fault fault) {
        var advice = switch (fault.check()) {
            case PROCESS ->
                "stop the process on the old machine, and keep it from starting again. Do not replace the member";
            case PROGRESS ->
                "after a start, a member catches up by itself. If this lasts, check the free space and the speed of its disk, and read its log";
            case DISK ->
                "enlarge its volume, move other files off it, or delete entries. Writes then continue by themselves";
            case MEMORY -> "delete entries, or " + MORE_MEMORY;
            default -> "read the log of the member";
        };
        return new Finding(
                fault.check(),
                Subject.of(fault.subject()),
                Verdict.PROBLEM,
                Measure.words(fault.text()),
                advice,
                Optional.of(fault));
    }
}
