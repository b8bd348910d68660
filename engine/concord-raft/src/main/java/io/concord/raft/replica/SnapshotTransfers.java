package io.concord.raft.replica;

import io.concord.core.format.FormatException;
import io.concord.raft.consensus.Consensus;
import io.concord.raft.consensus.Envelope;
import io.concord.raft.consensus.Message;
import io.concord.raft.storage.DurableStorage;
import io.concord.raft.storage.SnapshotReceiver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The snapshot files that this member sends as leader or receives as follower. */
final class SnapshotTransfers {
    /** Number of election timeouts without progress after which a transfer has failed. */
    private static final int STUCK_ELECTIONS = 60;

    /** The last failure to store the snapshot at an index. */
    private record Obstacle(long index, String reason, long failedMillis) {}

    private final DurableStorage storage;
    private final Consensus consensus;
    private final Host host;
    private final long electionMillis;
    private final Map<String, SnapshotSending> sending = new HashMap<>();
    private @Nullable SnapshotReceiver receiver;
    private long receivingIndex;
    private @Nullable String receivingFrom;
    private @Nullable Obstacle obstacle;

    SnapshotTransfers(DurableStorage storage, Consensus consensus, Host host, long electionMillis) {
        this.storage = storage;
        this.consensus = consensus;
        this.host = host;
        this.electionMillis = electionMillis;
    }

    void send(String to, long now) {
        stopSending(to);
        var source = storage.openSnapshot();
        var transfer = new SnapshotSending(source, now);
        sending.put(to, transfer);
        host.notice("sending the snapshot at " + transfer.index() + " (" + source.totalBytes() + " bytes) to " + to);
        sendChunk(to, transfer, now);
    }

    void onProgress(Envelope envelope, Message.SnapshotProgress progress, long now) {
        var transfer = sending.get(envelope.from());
        if (transfer != null && transfer.index() == progress.index()) {
            transfer.received(progress.receivedBytes(), now);
            while (transfer.maySend()) {
                sendChunk(envelope.from(), transfer, now);
            }
        }
    }

    /** Like {@link Consensus#sharedIndex}, but also counts a receiver that has lost its connection for a moment. */
    long sharedIndex() {
        return sending.values().stream()
                .mapToLong(SnapshotSending::index)
                .filter(index -> index >= storage.firstIndex() - 1)
                .reduce(consensus.sharedIndex(), Math::min);
    }

    /** Resends lost pieces and gives up transfers that are stuck. Ends all transfers if this member no longer leads. */
    void tick(long now) {
        if (receivingIndex <= consensus.commitIndex()) {
            // Another leader has sent the entries instead.
            stopReceiving();
        }
        for (var to : sending.keySet().toArray(String[]::new)) {
            var transfer = Objects.requireNonNull(sending.get(to));
            // Without the entries after it, the file does not help the member, and must not fill the disk for long.
            if (consensus.isConnected(to) && transfer.index() >= storage.firstIndex() - 1) {
                transfer.receiverIsConnected(now);
            }
            if (!consensus.isLeader() || consensus.matchIndices().getOrDefault(to, 0L) >= transfer.index()) {
                stopSending(to);
            } else if (transfer.isStuck(STUCK_ELECTIONS * electionMillis, now)) {
                host.notice("the snapshot at " + transfer.index() + " does not reach " + to + "; starting again");
                stopSending(to);
                consensus.snapshotFailed(to);
            } else if (transfer.isLate(electionMillis, now)) {
                transfer.rewind();
                sendChunk(to, transfer, now);
            }
        }
    }

    /**
     * Returns why this member cannot store the snapshot that it needs to catch up; null if nothing prevents it. The member keeps
     * its present data meanwhile.
     */
    @Nullable String obstacle() {
        var last = obstacle;
        return last != null && last.index() > consensus.commitIndex() ? last.reason() : null;
    }

    /**
     * Stores a piece. After the last piece, the snapshot is installed in the storage. After a failure, pieces are ignored for a
     * while. The leader repeats them, and the next one restarts the transfer.
     */
    boolean onChunk(Envelope envelope, Message.SnapshotChunk chunk, long now) {
        if (chunk.index() <= consensus.commitIndex()) {
            consensus.alreadyHas(chunk.index());
            return false;
        }
        var last = obstacle;
        if (last != null && now - last.failedMillis() < Snapshots.RETRY_ELECTIONS * electionMillis) {
            return false;
        }
        try {
            var current = receiverOf(envelope, chunk);
            if (chunk.offset() == current.received() && chunk.offset() < chunk.totalBytes()) {
                current.write(chunk.offset(), chunk.data());
            }
            obstacle = null;
            answer(envelope, chunk, current.received());
            return current.received() == chunk.totalBytes() && install(current);
        } catch (IOException e) {
            postpone(envelope.from(), chunk, e, now);
            return false;
        }
    }

    private void postpone(String from, Message.SnapshotChunk chunk, IOException failure, long now) {
        stopReceiving();
        var reason = "the snapshot of " + from + " (" + chunk.totalBytes() + " bytes) cannot be stored: "
                + failure.getMessage();
        if (obstacle == null) {
            host.warn(reason + ". This member keeps its present data and tries again every "
                    + Snapshots.RETRY_ELECTIONS * electionMillis + " ms: free some disk space");
        }
        obstacle = new Obstacle(chunk.index(), reason, now);
    }

    private boolean install(SnapshotReceiver complete) throws IOException {
        try {
            complete.complete();
        } catch (FormatException e) {
            receiver = null;
            host.notice("a snapshot arrived damaged and is fetched again: " + e.getMessage());
            return false;
        }
        receiver = null;
        storage.installReceived(complete);
        return true;
    }

    private void stopReceiving() {
        var current = receiver;
        if (current != null) {
            receiver = null;
            current.discard();
        }
    }

    /**
     * Returns the receiver for a piece. A snapshot from another leader, at another index, or after a damaged transfer begins with
     * an empty file.
     */
    private SnapshotReceiver receiverOf(Envelope envelope, Message.SnapshotChunk chunk) throws IOException {
        var current = receiver;
        if (current != null
                && chunk.index() == receivingIndex
                && envelope.from().equals(receivingFrom)) {
            return current;
        }
        if (current != null) {
            current.close();
        }
        current = storage.beginReceiving(chunk.totalBytes());
        receiver = current;
        receivingIndex = chunk.index();
        receivingFrom = envelope.from();
        return current;
    }

    private void answer(Envelope envelope, Message.SnapshotChunk chunk, long received) {
        host.send(consensus.envelope(envelope.from(), new Message.SnapshotProgress(chunk.index(), received)));
    }

    private void sendChunk(String to, SnapshotSending transfer, long now) {
        try {
            host.send(consensus.envelope(to, transfer.chunk(now)));
        } catch (IOException e) {
            throw new UncheckedIOException("the snapshot at " + transfer.index() + " cannot be read", e);
        }
    }

    private void stopSending(String to) {
        var transfer = sending.remove(to);
        if (transfer != null) {
            host.inBackground(transfer::close);
        }
    }
}
