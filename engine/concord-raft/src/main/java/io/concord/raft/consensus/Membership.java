package io.concord.raft.consensus;

import io.concord.core.format.FormatLevel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The id of a cluster and its voters, each with the incarnation of its data directory. A membership is an entry of the log, and
 * the newest one in a member's log is in force there (Raft §6). One voter is added, removed or replaced at a time.
 *
 * <p>It also has the cluster's format level, because the voters and the formats that all members can read must be decided
 * together.
 *
 * @param cluster null only in a founding member that does not have the first entry of the log yet
 * @param voters ordered by id
 * @param formatLevel level of the cluster's formats; it never decreases
 */
public record Membership(@Nullable UUID cluster, List<Voter> voters, int formatLevel) {
    /** The membership of a node that does not know its cluster yet. */
    public static final Membership NONE = new Membership(null, List.of(), FormatLevel.FIRST);

    /** The incarnation of a vacant seat. No data directory has it, so every release counts such a voter as failed. */
    private static final UUID NO_DISK = new UUID(0, 1);

    /**
     * A voting member.
     *
     * @param incarnation id of its data directory; null only before the cluster is founded. A member with another incarnation has
     *     lost its disk and has no vote
     */
    public record Voter(String id, @Nullable UUID incarnation) {
        boolean matches(@Nullable UUID other) {
            return incarnation == null || incarnation.equals(other);
        }
    }

    public Membership {
        voters = voters.stream().sorted((a, b) -> a.id().compareTo(b.id())).toList();
    }

    /** Returns the membership that a new cluster begins with. */
    public static Membership founding(Collection<String> ids) {
        return new Membership(null, ids.stream().map(id -> new Voter(id, null)).toList(), FormatLevel.FIRST);
    }

    public int majority() {
        return voters.size() / 2 + 1;
    }

    /**
     * Returns the number of votes that elect a leader. To found a cluster, all members must vote: then each one knows the disks
     * of all, and a member that loses its disk later cannot pass for a founder again.
     */
    int electionQuorum() {
        return cluster == null ? voters.size() : majority();
    }

    public Optional<Voter> voter(String id) {
        for (var voter : voters) {
            if (voter.id().equals(id)) {
                return Optional.of(voter);
            }
        }
        return Optional.empty();
    }

    public boolean hasVoter(String id) {
        return voter(id).isPresent();
    }

    /** Returns whether the votes and acknowledgements of a member count: it is a voter, and with this data directory. */
    public boolean counts(String id, @Nullable UUID incarnation) {
        return voter(id).filter(voter -> voter.matches(incarnation)).isPresent();
    }

    /** Returns whether the old disk of a voter has lost its vote, and no other disk has got it yet. */
    public boolean isVacant(String id) {
        return voters.contains(new Voter(id, NO_DISK));
    }

    public List<String> voterIds() {
        return voters.stream().map(Voter::id).toList();
    }

    /** Returns a copy with a voter added, or with the new incarnation of a voter. */
    Membership with(String id, @Nullable UUID incarnation) {
        var changed = new ArrayList<>(without(id).voters);
        changed.add(new Voter(id, incarnation));
        return new Membership(cluster, changed, formatLevel);
    }

    Membership vacating(String id) {
        return with(id, NO_DISK);
    }

    Membership without(String id) {
        return new Membership(
                cluster, voters.stream().filter(voter -> !voter.id().equals(id)).toList(), formatLevel);
    }

    Membership inCluster(UUID id) {
        return new Membership(id, voters, formatLevel);
    }

    Membership atLevel(int level) {
        if (level < formatLevel) {
            throw new IllegalArgumentException(
                    "the formats are at level " + formatLevel + " and cannot go back to " + level);
        }
        return new Membership(cluster, voters, level);
    }

    /** Returns the highest number that a majority of the voters has reached. */
    long reachedByMajority(ToLongFunction<Voter> reached) {
        if (voters.isEmpty()) {
            return Long.MIN_VALUE;
        }
        var ascending = new long[voters.size()];
        for (var i = 0; i < ascending.length; i++) {
            ascending[i] = reached.applyAsLong(voters.get(i));
        }
        Arrays.sort(ascending);
        return ascending[voters.size() - majority()];
    }
}
