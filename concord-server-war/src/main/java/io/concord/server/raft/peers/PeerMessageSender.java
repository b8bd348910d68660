package io.concord.server.raft.peers;

import io.concord.server.raft.Dialect;
import io.concord.server.service.MemberReport;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.function.Function;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jspecify.annotations.Nullable;

/** Sends {@link PeerMessage}s over the channel that Raft uses. */
public final class PeerMessageSender implements PeerSender {
    private static final System.Logger LOG = System.getLogger(PeerMessageSender.class.getName());

    private final JChannel channel;
    private final Dialect dialect;
    private final Function<String, @Nullable Address> addresses;

    /** @param addresses returns the address of a member; null if unknown */
    public PeerMessageSender(JChannel channel, Dialect dialect, Function<String, @Nullable Address> addresses) {
        this.channel = channel;
        this.dialect = dialect;
        this.addresses = addresses;
    }

    @Override
    public void report(MemberReport report) {
        send(null, new PeerMessage.Report(report));
    }

    @Override
    public boolean sendTo(String member, PeerMessage message) {
        var address = addresses.apply(member);
        return address != null && send(address, message);
    }

    /**
     * Sends a message to one member, or to all if {@code to} is null.
     *
     * @return false if the message was certainly not sent; true does not mean that it arrives
     */
    boolean send(@Nullable Address to, PeerMessage message) {
        try {
            channel.send(new BytesMessage(to, encoded(to, message)).setFlag(Message.Flag.NO_FC));
            return true;
        } catch (IllegalStateException e) {
            // The channel is closed or not connected, and throws this before it sends anything.
            return false;
        } catch (Exception e) {
            LOG.log(Level.WARNING, "a message to " + to + " may not have been sent", e);
            return true;
        }
    }

    private byte[] encoded(@Nullable Address to, PeerMessage message) {
        var view = channel.getView();
        var level = to != null
                ? dialect.levelFor(to)
                : dialect.levelFor(view == null ? List.<Address>of() : view.getMembers());
        return PeerMessageCodec.encode(message, dialect.versions(), level);
    }
}
