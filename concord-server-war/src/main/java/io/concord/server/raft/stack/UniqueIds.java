package io.concord.server.raft.stack;

import org.jgroups.Address;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.raft.NO_DUPES;
import org.jgroups.stack.ProtocolStack;

/**
 * Rejects a second process with a member's id, but lets a member repeat its request to join. {@link NO_DUPES} rejects that request,
 * too, so a member cannot join while the coordinator's answers are late.
 */
final class UniqueIds extends NO_DUPES {
    /** Replaces the protocol here and not in the stack file, so that an operator's own stack gets the correction as well. */
    static void install(ProtocolStack stack) throws Exception {
        NO_DUPES original = stack.findProtocol(NO_DUPES.class);
        if (original != null) {
            stack.replaceProtocol(original, new UniqueIds().setProtocolStack(stack));
        }
    }

    @Override
    protected boolean handleGmsHeader(GMS.GmsHeader header, Address sender) {
        var members = view;
        return (members != null && members.containsMember(sender)) || super.handleGmsHeader(header, sender);
    }
}
