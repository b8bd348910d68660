package io.concord.server.service;

import io.concord.core.access.Permission;
import io.concord.core.access.Verb;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Shows and changes the cluster on behalf of a caller. Changes are those of {@link ClusterControl}; they need an administrator.
 */
public final class ClusterService {
    private final Cluster cluster;
    private final ClusterControl control;
    private final ReplicatedLog log;
    private final AccessControl access;

    public ClusterService(Cluster cluster, ClusterControl control, ReplicatedLog log, AccessControl access) {
        this.log = log;
        this.access = access;
        this.cluster = cluster;
        this.control = control;
    }

    /**
     * Returns the cluster as this node sees it. One permission of any kind is enough, because clients look for the leader here.
     */
    public ClusterHealth health(Caller caller) {
        var rules = log.localView().rules();
        if (!access.allowsAnything(caller, rules)) {
            access.require(caller, rules, List.of(Permission.anything(Verb.READ)));
        }
        return ClusterHealth.of(cluster);
    }

    /** See {@link Cluster#snapshotIndex}. */
    public long snapshotIndex() {
        return cluster.snapshotIndex();
    }

    /** Returns whether the caller may see how many entries the store holds. */
    public boolean mayCount(Caller caller) {
        return access.allows(caller, log.localView().rules(), List.of(Permission.everything(Verb.READ)));
    }

    public CompletionStage<Void> promote(Caller caller, String id, Deadline deadline) {
        requireAdministrator(caller);
        return control.promote(id, deadline);
    }

    public CompletionStage<Void> remove(Caller caller, String id, Deadline deadline) {
        requireAdministrator(caller);
        return control.remove(id, deadline);
    }

    public CompletionStage<Void> finishUpgrade(Caller caller, Deadline deadline) {
        requireAdministrator(caller);
        return control.finishUpgrade(deadline);
    }

    public CompletionStage<Long> snapshot(Caller caller, Deadline deadline) {
        requireAdministrator(caller);
        return control.snapshot(deadline);
    }

    public CompletionStage<Optional<String>> handOver(Caller caller) {
        requireAdministrator(caller);
        return control.handOver();
    }

    /** Decides by the rules that this node knows, because operators also need these methods while there is no leader. */
    private void requireAdministrator(Caller caller) {
        access.require(caller, log.localView().rules(), List.of(Permission.everything(Verb.ADMIN)));
    }
}
