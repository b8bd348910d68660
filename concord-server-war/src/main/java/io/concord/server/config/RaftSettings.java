package io.concord.server.config;

import java.nio.file.Path;
import java.time.Duration;

/**
 * How the members find, monitor and elect each other.
 *
 * @param stack the JGroups stack, an XML file
 * @param discovery how the members find each other's addresses
 * @param electionTimeout a follower that has not heard from a leader for this long, and up to twice as long by chance, asks for
 *     votes; a leader that has not heard from a majority for this long steps down
 * @param failureTimeout a member that is silent for this long is considered dead
 * @param snapshotLogBytes size of the log at which a snapshot replaces it
 * @param logGrowsWithState whether the log may grow beyond that, to the size of the last snapshot
 * @param readBarrier how a read makes sure that it is not stale
 * @param autoReplace whether this node, as the leader, gives a member with a new disk its vote back without a command
 */
public record RaftSettings(
        Path stack,
        Discovery discovery,
        Duration electionTimeout,
        Duration failureTimeout,
        long snapshotLogBytes,
        boolean logGrowsWithState,
        ReadBarrier readBarrier,
        boolean autoReplace) {}
