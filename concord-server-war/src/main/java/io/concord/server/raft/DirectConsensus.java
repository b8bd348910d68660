package io.concord.server.raft;

import org.jgroups.Message;
import org.jgroups.protocols.TpHeader;
import org.jgroups.util.MaxOneThreadPerSender;
import org.jgroups.util.MessageBatch;

/**
 * Delivers consensus messages on the thread that reads their connection, which saves two changes of threads for each commit.
 * That is safe, because they bypass flow control and {@link ConcordRaft} only queues them. All other messages may wait in a
 * protocol, so they go to the thread pool as usual.
 *
 * <p>Each change of threads delays a single caller by about 4 %.
 */
final class DirectConsensus extends MaxOneThreadPerSender {
    @Override
    public boolean process(Message message, boolean oob) {
        if (!isOfConsensus(message)) {
            return super.process(message, oob);
        }
        tp.passMessageUp(message, message.<TpHeader>getHeader(tp_id).clusterName(), true, false, true);
        return true;
    }

    @Override
    public boolean process(MessageBatch batch, boolean oob) {
        for (var messages = batch.iterator(); messages.hasNext(); ) {
            var message = messages.next();
            if (isOfConsensus(message)) {
                messages.remove();
                tp.passMessageUp(message, batch.clusterName().chars(), true, false, true);
            }
        }
        return batch.isEmpty() || super.process(batch, oob);
    }

    /** Uses the flags, because fragments have them but no header. A short message must not overtake the fragments of a long one. */
    private static boolean isOfConsensus(Message message) {
        return message.dest() != null
                && message.isFlagSet(Message.Flag.NO_RELIABILITY)
                && message.isFlagSet(Message.Flag.NO_FC)
                && !message.isFlagSet(Message.Flag.OOB);
    }
}
