package io.concord.server.raft.node;

import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Compares the digests of the members' states at the same index of the log. They differ only if a replica is broken. Every member
 * that sees a difference raises an alarm. A member whose digest a majority contradicts stops.
 */
final class DigestWatch {
    private static final System.Logger LOG = System.getLogger(DigestWatch.class.getName());
    private static final int CHECKPOINTS_MAX = 16;

    /** The digest of the state after the entry at {@code index}, in hexadecimal. */
    record Checkpoint(long index, String digest) {
        static final Checkpoint NONE = new Checkpoint(0, "");
    }

    private final String ownId;
    private final Supplier<Integer> majority;
    private final Predicate<String> isVoter;
    private final Runnable report;
    private final Consumer<String> onDiverged;
    private final NavigableMap<Long, Map<String, String>> digests = new TreeMap<>();
    private Checkpoint newest = Checkpoint.NONE;
    private @Nullable String alarm;

    /**
     * Creates a watch that knows no digests yet.
     *
     * @param majority returns how many voters must agree for their digest to count as right
     * @param isVoter returns whether a member is a voter; the digest of a learner does not count, because its state is a copy
     * @param report sends this member's newest checkpoint to the others; runs before the comparison, which may stop this member
     * @param onDiverged called, perhaps repeatedly, if this member's state is the wrong one
     */
    DigestWatch(
            String ownId,
            Supplier<Integer> majority,
            Predicate<String> isVoter,
            Runnable report,
            Consumer<String> onDiverged) {
        this.ownId = ownId;
        this.majority = majority;
        this.isVoter = isVoter;
        this.report = report;
        this.onDiverged = onDiverged;
    }

    void own(Checkpoint checkpoint) {
        if (isNewest(checkpoint)) {
            report.run();
        }
        reported(ownId, checkpoint);
    }

    private synchronized boolean isNewest(Checkpoint checkpoint) {
        var isNewer = checkpoint.index() > newest.index();
        if (isNewer) {
            newest = checkpoint;
        }
        return isNewer;
    }

    synchronized void reported(String id, Checkpoint checkpoint) {
        if (checkpoint.index() == 0) {
            return;
        }
        digests.computeIfAbsent(checkpoint.index(), index -> new HashMap<>()).put(id, checkpoint.digest());
        if (digests.size() > CHECKPOINTS_MAX) {
            digests.pollFirstEntry();
        }
        compare(checkpoint.index());
    }

    /** Returns this member's newest checkpoint. */
    synchronized Checkpoint newest() {
        return newest;
    }

    /** Returns what is wrong; empty if nothing is. An alarm stays until the node is restarted. */
    synchronized Optional<String> alarm() {
        return Optional.ofNullable(alarm);
    }

    private void compare(long index) {
        var byMember = digests.getOrDefault(index, Map.of());
        if (byMember.values().stream().distinct().count() < 2) {
            return;
        }
        if (alarm == null) {
            alarm = "the states of the members differ at index " + index + ": " + byMember;
            LOG.log(Level.ERROR, alarm);
        }
        var own = byMember.get(ownId);
        var contradicted = byMember.values().stream()
                .filter(digest -> !digest.equals(own))
                .anyMatch(digest -> votersWith(byMember, digest) >= majority.get());
        if (own != null && contradicted) {
            onDiverged.accept("this member's state differs from that of a majority at index " + index);
        }
    }

    private long votersWith(Map<String, String> byMember, String digest) {
        return byMember.entrySet().stream()
                .filter(reported -> reported.getValue().equals(digest) && isVoter.test(reported.getKey()))
                .count();
    }
}
