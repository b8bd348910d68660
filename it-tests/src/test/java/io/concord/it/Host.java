package io.concord.it;

import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.keys.TokenGroup;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/**
 * A running Concord that tests reach by HTTP: a cluster on Open Liberty, or an {@link EmbeddedHost}. Tests name the nodes
 * {@code n1} to {@code n3}. The only node of an embedded host answers for all three.
 */
public abstract class Host {
    /** Returns the host of a cluster on Open Liberty. Its tokens are those of an identity provider. */
    public static Host of(LocalCluster cluster) {
        return new Liberty(cluster);
    }

    /** Returns the addresses of all nodes. */
    public abstract List<URI> endpoints();

    /** Returns a new token. */
    public abstract String token(String subject, TokenGroup group, Duration validity);

    /** Returns the token of {@code alice} in a group. It is always the same one. */
    abstract String token(TokenGroup group);

    abstract URI endpoint(String nodeId);

    /** Returns a client of one node with the token of {@code alice}. */
    final Client client(String nodeId, TokenGroup group) {
        return new Client(endpoint(nodeId), token(group));
    }

    private static final class Liberty extends Host {
        private final LocalCluster cluster;

        Liberty(LocalCluster cluster) {
            this.cluster = cluster;
        }

        @Override
        public List<URI> endpoints() {
            return cluster.endpoints();
        }

        @Override
        public String token(String subject, TokenGroup group, Duration validity) {
            return cluster.tokens().mint(subject, group, validity);
        }

        @Override
        String token(TokenGroup group) {
            return SharedCluster.token(cluster, group);
        }

        @Override
        URI endpoint(String nodeId) {
            return cluster.endpoint(nodeId);
        }
    }
}
