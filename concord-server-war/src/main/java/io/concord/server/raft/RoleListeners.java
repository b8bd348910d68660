package io.concord.server.raft;

import io.concord.raft.replica.ReplicaStatus;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jgroups.protocols.raft.RAFT.RoleChange;
import org.jgroups.protocols.raft.Role;

/** Tells the listeners of JGroups-raft when the role of a member changes. */
final class RoleListeners {
    private static final System.Logger LOG = System.getLogger(ConcordRaft.class.getName());

    private final List<RoleChange> listeners = new CopyOnWriteArrayList<>();
    private volatile Role current = Role.Follower;

    void add(RoleChange listener) {
        listeners.add(listener);
    }

    void remove(RoleChange listener) {
        listeners.remove(listener);
    }

    Role current() {
        return current;
    }

    /** Called by one thread. */
    void changed(ReplicaStatus status) {
        var role = switch (status.role()) {
            case LEADER -> Role.Leader;
            case CANDIDATE, FOLLOWER -> Role.Follower;
            case LEARNER -> Role.Learner;
        };
        if (role == current) {
            return;
        }
        current = role;
        for (var listener : listeners) {
            try {
                listener.roleChanged(role);
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "a role listener has failed", e);
            }
        }
    }
}
