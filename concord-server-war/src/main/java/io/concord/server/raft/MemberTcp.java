package io.concord.server.raft;

import java.util.Collection;
import org.jgroups.Address;
import org.jgroups.PhysicalAddress;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.TCP;

/**
 * JGroups' TCP transport, corrected so that members keep their connections when the view changes. If JGroups 5.4.13 does not know
 * a member's port yet when the view arrives, it forgets the member's connection, but leaves it open if it learns the port a
 * moment later ({@code BaseServer.retainAll}). The other side then goes on with that connection and refuses every new one, so
 * that no message reaches it again.
 *
 * <p>It delivers messages by {@link DirectConsensus}, unless the stack names another {@code message_processing_policy}.
 */
public final class MemberTcp extends TCP {
    /** Called by JGroups when it reads the stack. */
    public MemberTcp() {
        // The header of each message contains the id of the transport, so this class uses the id of TCP.
        id = ClassConfigurator.getProtocolId(TCP.class);
        // Not in the stack file, because JGroups 5.4.13 ignores the name of a class there.
        msg_processing_policy = new DirectConsensus();
        message_processing_policy = null;
    }

    /**
     * Closes the connections of all peers that are not members, and forgets only those. It skips attempts to connect: they hold the
     * server's lock, so each silent address of a replaced container would delay the view.
     */
    @Override
    public void retainAll(Collection<Address> members) {
        srv.forAllConnections((peer, connection) -> {
            boolean isConnecting = !connection.isConnected() && !connection.isClosed();
            if (!isConnecting && !members.contains(peer) && !is_member.test((PhysicalAddress) peer)) {
                srv.removeConnectionIfPresent(peer, connection);
            }
        });
    }
}
