package io.concord.server.raft.peers;

import io.concord.core.format.FormatException;
import io.concord.server.raft.Dialect;
import io.concord.server.service.MemberReport;
import java.lang.System.Logger.Level;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.Receiver;

/**
 * Passes each {@link PeerMessage} that arrives to the part of the node that handles it. Called on JGroups' threads, so these parts
 * must not wait.
 */
public record PeerRecipient(
        Dialect dialect, PeerMessageSender sender, Submitter submitter, PeerPings pings, Consumer<MemberReport> reports)
        implements Receiver {
    private static final System.Logger LOG = System.getLogger(PeerRecipient.class.getName());

    @Override
    public void receive(Message message) {
        try {
            var received = PeerMessageCodec.decode(
                    message.getArray(), message.getOffset(), message.getLength(), dialect.versions());
            if (received instanceof PeerMessage.Submit submit) {
                submitter.onSubmit(submit, replyTo(message.getSrc()));
            } else if (received instanceof PeerMessage.Answer answer) {
                submitter.onAnswer(answer);
            } else if (received instanceof PeerMessage.Report report) {
                reports.accept(report.report());
            } else if (received instanceof PeerMessage.Ping ping) {
                pings.onPing(ping, replyTo(message.getSrc()));
            } else if (received instanceof PeerMessage.Pong pong) {
                pings.onPong(pong);
            }
        } catch (FormatException e) {
            LOG.log(
                    Level.WARNING,
                    "message from " + message.getSrc() + " was not understood and is ignored: " + e.getMessage());
        }
    }

    private Consumer<PeerMessage> replyTo(Address source) {
        return reply -> sender.send(source, reply);
    }
}
