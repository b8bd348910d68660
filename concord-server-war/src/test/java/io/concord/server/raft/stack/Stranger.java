package io.concord.server.raft.stack;

import io.concord.server.certificates.ClusterTls;
import java.util.Optional;

/**
 * An outsider with the same stack as the cluster.
 *
 * @param certificates empty, or signed by an authority that the cluster does not trust
 */
record Stranger(String name, Optional<ClusterTls> certificates) {
    @Override
    public String toString() {
        return name;
    }
}
