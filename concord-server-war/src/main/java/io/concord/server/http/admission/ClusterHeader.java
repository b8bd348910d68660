package io.concord.server.http.admission;

import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.Headers;
import io.concord.server.http.requests.Requests;
import io.concord.server.service.Cluster;
import io.concord.server.service.RequestFailure;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

/** Refuses requests that are meant for another cluster, because their revisions and stamps mean nothing here. Thread-safe. */
final class ClusterHeader {
    private static final String ANY = "*";

    private final Cluster cluster;

    /** Saves each request the cost of a status. */
    private volatile @Nullable String confirmedId;

    ClusterHeader(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Checks {@link Headers#CLUSTER} if the request has it, and sets it in the response. */
    void check(HttpServletRequest request, HttpServletResponse response) {
        var expected = Requests.first(request, Headers.CLUSTER).orElse(null);
        if (expected == null) {
            return;
        }
        var id = id();
        boolean matches = expected.equals(ANY) || expected.equals(id);
        // A survivor of a lost cluster has no leader. It must not make clients forget the new cluster.
        if (matches || cluster.status().leader().isPresent()) {
            response.setHeader(Headers.CLUSTER, id);
        }
        if (!matches) {
            throw new RequestFailure(
                    ErrorCode.UNAVAILABLE,
                    "this node belongs to cluster " + id + ", but the header " + Headers.CLUSTER
                            + " names another one; discard the revisions of that cluster, and retry");
        }
    }

    private String id() {
        var id = confirmedId;
        if (id == null) {
            var status = cluster.status();
            id = status.clusterId()
                    .orElseThrow(() -> new RequestFailure(
                            ErrorCode.UNAVAILABLE, "this node has no leader and no cluster yet; retry later"));
            confirmedId = status.confirmed() ? id : null;
        }
        return id;
    }
}
