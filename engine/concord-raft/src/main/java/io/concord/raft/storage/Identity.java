package io.concord.raft.storage;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The owner of a data directory.
 *
 * @param memberId id of the node
 * @param incarnation random id, drawn when the directory was created; another incarnation is another disk
 * @param clusterId null until the member knows its cluster for certain
 * @param founder whether the directory was created to found a cluster
 */
public record Identity(
        String memberId, UUID incarnation, @Nullable UUID clusterId, boolean founder) {
    Identity in(UUID cluster) {
        return new Identity(memberId, incarnation, cluster, founder);
    }
}
