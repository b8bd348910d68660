package io.concord.server.raft.node;

import io.concord.raft.replica.ReplicaStatus;
import io.concord.server.events.ClusterEvent;
import io.concord.server.events.RoleChanged;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Passes the events of a node to its listeners, on the thread on which each event happens. Listeners must return quickly and
 * never wait.
 */
final class NodeEvents implements Consumer<ClusterEvent> {
    private final String node;
    private final List<Consumer<ClusterEvent>> listeners = new CopyOnWriteArrayList<>();
    private volatile String role = "follower";

    NodeEvents(String node) {
        this.node = node;
    }

    void listen(Consumer<ClusterEvent> listener) {
        listeners.add(listener);
    }

    @Override
    public void accept(ClusterEvent event) {
        listeners.forEach(listener -> listener.accept(event));
    }

    /** Reports the new role of this node. Called only on the replica's thread. */
    void roleChanged(ReplicaStatus status) {
        var previous = role;
        role = status.role().name().toLowerCase(Locale.ROOT);
        accept(new RoleChanged(node, role, previous, status.term(), Optional.ofNullable(status.leader())));
    }
}
