package io.concord.it;

import io.concord.core.command.Command;
import io.concord.core.command.CommandCodec;
import io.concord.core.linearizability.Operation;
import io.concord.core.linearizability.Witness;
import io.concord.core.model.ChangeEvent;
import io.concord.core.operation.Transaction;
import io.concord.core.state.Keyspace;
import io.concord.raft.consensus.Entry;
import io.concord.raft.consensus.MembershipCodec;
import io.concord.raft.storage.DurableStorage;
import io.concord.raft.storage.FileDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Replays the log of a stopped node to find out the outcome of every write. */
final class CommittedLog {
    private static final long BATCH_BYTES = 4 << 20;

    private final Keyspace keyspace = new Keyspace();
    private final List<Witness.AppliedWrite> writes = new ArrayList<>();
    private final List<Expired> expired = new ArrayList<>();

    /**
     * An entry that expired.
     *
     * @param writtenRevision the revision of its last write
     * @param revision the revision of its expiry
     */
    record Expired(String key, long writtenRevision, long revision) {
        /** Returns a made-up request id, because no client requested the expiry. */
        String requestId() {
            return Operation.part("expiry-" + revision, key);
        }
    }

    private CommittedLog() {}

    /**
     * Reads the whole log.
     *
     * @param dataDirectory the data directory of a node that was stopped after all writes had ended, so that its whole log is
     *     committed
     */
    static CommittedLog read(String nodeId, Path dataDirectory) throws IOException {
        var origin = new DurableStorage.Origin(nodeId, new UUID(0, 0), false);
        try (var storage = DurableStorage.open(
                new FileDisk(dataDirectory.resolve("raft")), origin, DurableStorage.Options.DEFAULT)) {
            if (storage.firstIndex() != 1) {
                throw new IllegalStateException("the log begins with entry " + storage.firstIndex()
                        + ": it was cut behind a snapshot and cannot tell everything");
            }
            var log = new CommittedLog();
            for (var next = 1L; next <= storage.lastIndex(); ) {
                var entries = storage.entries(next, storage.lastIndex(), BATCH_BYTES);
                entries.forEach(log::play);
                next += entries.size();
            }
            return log;
        }
    }

    /** Returns everything that was applied, including expiries. */
    Witness witness() {
        return new Witness(writes);
    }

    /** Returns the expired entries in the order of the log. */
    List<Expired> expired() {
        return expired;
    }

    private void play(Entry entry) {
        if (entry.kind() == Entry.Kind.MEMBERSHIP) {
            keyspace.reach(MembershipCodec.decode(entry.data()).formatLevel());
        } else if (entry.kind() == Entry.Kind.COMMAND) {
            var command = CommandCodec.decode(entry.data());
            var applied = keyspace.apply(entry.timeMillis(), command);
            applied.commits().forEach(commit -> commit.forEach(event -> note(command, event)));
        }
    }

    /** An entry expires with a tick, or just before a write. */
    private void note(Command command, ChangeEvent event) {
        if (event instanceof ChangeEvent.EntryExpired expiry) {
            expired(expiry);
        } else if (command instanceof Command.Write write) {
            written(write, event);
        }
    }

    private void expired(ChangeEvent.EntryExpired event) {
        var previous = event.previous();
        var end = new Expired(event.key().text(), previous.revision(), event.revision());
        expired.add(end);
        writes.add(new Witness.AppliedWrite(end.requestId(), end.key(), end.revision()));
    }

    private void written(Command.Write write, ChangeEvent event) {
        var id = write.origin().requestId().text();
        var key = event.key().text();
        writes.add(new Witness.AppliedWrite(
                write.operation() instanceof Transaction ? Operation.part(id, key) : id, key, event.revision()));
    }
}
