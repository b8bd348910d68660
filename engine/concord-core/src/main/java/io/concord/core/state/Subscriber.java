package io.concord.core.state;

import io.concord.core.model.Author;
import io.concord.core.model.Namespace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;

/**
 * A client with local caches. The writers of its namespaces wait for its confirmation.
 *
 * @param id never used again in this cluster
 * @param namespaces ascending; they only grow
 * @param joinedStamp needs no confirmation, because the first lease comes with all earlier invalidations
 * @param suspended whether it gets no lease any more; that is final
 */
public record Subscriber(
        long id, Author author, String client, List<Namespace> namespaces, long joinedStamp, boolean suspended) {
    public Subscriber {
        namespaces = List.copyOf(new TreeSet<>(namespaces));
    }

    public boolean has(Namespace namespace) {
        return Collections.binarySearch(namespaces, namespace) >= 0;
    }

    Subscriber with(List<Namespace> more) {
        var all = new ArrayList<>(namespaces);
        all.addAll(more);
        return new Subscriber(id, author, client, all, joinedStamp, suspended);
    }

    Subscriber asSuspended() {
        return new Subscriber(id, author, client, namespaces, joinedStamp, true);
    }
}
