package io.concord.raft.consensus;

import java.util.EnumSet;
import java.util.Set;

/**
 * Timeouts and sizes of the algorithm.
 *
 * @param electionMillis a follower that hears no leader for this long, or randomly up to twice as long, starts an election; a
 *     leader that hears no majority for this long steps down
 * @param heartbeatMillis interval of the leader's heartbeats; lost entries are resent after twice as long
 * @param appendBytesMax size of the entries in one message, unless a single entry is larger
 * @param windowBytesMax size of the entries on their way to one member, so that a slow member does not delay the others
 * @param autoReplace whether a leader gives a vote to the new disk of a voter without a command
 * @param safeguards the rules in force: all of them, except in tests
 */
public record Settings(
        long electionMillis,
        long heartbeatMillis,
        int appendBytesMax,
        int windowBytesMax,
        boolean autoReplace,
        Set<Safeguard> safeguards) {
    public Settings {
        safeguards = Set.copyOf(safeguards);
    }

    /** Returns settings in proportion to the election timeout, which the operator chooses. */
    public static Settings of(long electionMillis) {
        return new Settings(
                electionMillis,
                Math.max(10, electionMillis / 10),
                256 << 10,
                4 << 20,
                true,
                EnumSet.allOf(Safeguard.class));
    }

    public Settings withAutoReplace(boolean on) {
        return new Settings(electionMillis, heartbeatMillis, appendBytesMax, windowBytesMax, on, safeguards);
    }

    /** Returns a copy with one safeguard switched off, for tests that must then fail. */
    public Settings without(Safeguard safeguard) {
        var fewer = EnumSet.copyOf(safeguards);
        fewer.remove(safeguard);
        return new Settings(electionMillis, heartbeatMillis, appendBytesMax, windowBytesMax, autoReplace, fewer);
    }

    public boolean has(Safeguard safeguard) {
        return safeguards.contains(safeguard);
    }
}
