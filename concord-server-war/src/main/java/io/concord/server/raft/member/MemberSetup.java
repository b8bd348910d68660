package io.concord.server.raft.member;

import io.concord.core.format.FormatVersions;
import io.concord.raft.consensus.Settings;
import io.concord.raft.replica.SnapshotInterval;
import io.concord.raft.storage.DurableStorage;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * The parts that a {@link RaftMember} gets from its owner.
 *
 * @param storage open; the owner closes it after the member
 * @param founders the first voters, if the storage is empty and belongs to a founder
 * @param versions the formats that this member reads
 * @param completions runs short tasks that must not occupy the replica's thread
 */
public record MemberSetup(
        DurableStorage storage,
        List<String> founders,
        Settings settings,
        SnapshotInterval snapshotInterval,
        FormatVersions versions,
        Executor completions,
        FailStop failStop,
        MemberObserver observer) {}
