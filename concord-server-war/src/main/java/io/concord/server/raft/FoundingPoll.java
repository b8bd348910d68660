package io.concord.server.raft;

import io.concord.core.format.Format;
import io.concord.core.format.FormatLevel;
import io.concord.core.format.FormatVersions;
import io.concord.raft.consensus.Envelope;
import io.concord.raft.consensus.EnvelopeCodec;
import io.concord.raft.consensus.Message.PreVote;
import io.concord.raft.consensus.Message.PreVoteAnswer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jgroups.Message;
import org.jgroups.raft.util.Utils;
import org.jgroups.stack.Protocol;
import org.jgroups.stack.ProtocolStack;
import org.jgroups.util.MessageBatch;
import org.jspecify.annotations.Nullable;

/**
 * Asks the other nodes on a channel whether they are empty. The question is a pre-vote for an empty log: it changes nothing, every
 * release understands it, and only a node without data grants it.
 */
public final class FoundingPoll extends Protocol {
    private static final long REPEAT_MILLIS = 200;

    private final BlockingQueue<Envelope> answers = new ArrayBlockingQueue<>(100);
    private final ConcordRaft consensus;
    private final UUID incarnation;

    /** @param consensus the protocol of a channel that has no member and is not connected yet */
    public FoundingPoll(ConcordRaft consensus, UUID incarnation) {
        this.consensus = consensus;
        this.incarnation = incarnation;
        consensus.getProtocolStack().insertProtocolInStack(this, consensus, ProtocolStack.Position.BELOW);
    }

    /**
     * Returns the ids of the expected or found nodes that have not proved to be empty. Returns early if a node belongs to a cluster,
     * or if all expected nodes are empty. Without expected nodes, it searches for the whole time.
     */
    public Set<String> mayHaveData(List<String> expected, Duration time) throws InterruptedException {
        var doubtful = new TreeSet<>(expected);
        var empty = new HashSet<String>();
        long end = System.nanoTime() + time.toNanos();
        while (System.nanoTime() - end < 0 && (expected.isEmpty() || !doubtful.isEmpty())) {
            var answer = answers.poll(REPEAT_MILLIS, TimeUnit.MILLISECONDS);
            if (answer == null) {
                doubtful.addAll(askAll());
            } else if (answer.cluster() != null) {
                doubtful.add(answer.from());
                break;
            } else if (answer.message().equals(new PreVoteAnswer(true))) {
                empty.add(answer.from());
            }
            doubtful.removeAll(empty);
        }
        return doubtful;
    }

    /** Returns the ids of the nodes that it has asked. */
    private List<String> askAll() {
        var asked = new ArrayList<String>();
        for (var address : consensus.getProtocolStack().getChannel().getView()) {
            var nodeId = Utils.extractRaftId(address);
            if (nodeId != null && !nodeId.equals(consensus.raftId())) {
                var question = new Envelope(null, consensus.raftId(), incarnation, nodeId, 1, new PreVote(0, 0));
                MemberLink.send(
                        consensus,
                        address,
                        EnvelopeCodec.encode(
                                question, FormatVersions.CURRENT.at(FormatLevel.FIRST, Format.RAFT_MESSAGE)));
                asked.add(nodeId);
            }
        }
        return asked;
    }

    @Override
    public @Nullable Object up(Message message) {
        if (message.getHeader(consensus.getId()) != null) {
            // A full queue loses the answer, and the question is repeated.
            answers.offer(EnvelopeCodec.decode(
                    message.getArray(), message.getOffset(), message.getLength(), FormatVersions.CURRENT));
        }
        return null;
    }

    @Override
    public void up(MessageBatch batch) {
        batch.forEach(this::up);
    }
}
