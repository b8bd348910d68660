package io.concord.core.state;

import io.concord.core.model.Author;
import io.concord.core.model.Namespace;
import io.concord.core.operation.Leftovers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A client with local caches. The writers of its namespaces wait for its confirmation.
 *
 * @param id never used again in this cluster
 * @param namespaces ascending; they only grow
 * @param joinedStamp needs no confirmation, because the first lease comes with all earlier invalidations
 * @param suspended whether it gets no lease any more; that is final
 * @param relayed whether it takes notices
 */
public record Subscriber(
        long id,
        Author author,
        String client,
        List<Namespace> namespaces,
        long joinedStamp,
        boolean suspended,
        boolean relayed) {
    public Subscriber {
        namespaces = List.copyOf(namespaces);
    }

    /** Returns whether it follows the rules for {@link Leftovers}. */
    boolean knowsLeftovers() {
        return relayed && client.endsWith(Leftovers.CLIENT_SUFFIX);
    }

    public boolean has(Namespace namespace) {
        return Collections.binarySearch(namespaces, namespace) >= 0;
    }

    /** Like {@link #has}, but the name may be a pattern. */
    boolean hasAnyOf(Namespace pattern) {
        if (!pattern.isPattern()) {
            return has(pattern);
        }
        int at = Collections.binarySearch(namespaces, new Namespace(pattern.stem()));
        int first = at < 0 ? -1 - at : at;
        return first < namespaces.size() && namespaces.get(first).name().startsWith(pattern.stem());
    }

    /** @param more namespaces that it lacks, each once */
    Subscriber with(List<Namespace> more) {
        var all = new ArrayList<>(namespaces);
        more.forEach(added -> all.add(-1 - Collections.binarySearch(all, added), added));
        return new Subscriber(id, author, client, all, joinedStamp, suspended, relayed);
    }

    Subscriber asSuspended() {
        return new Subscriber(id, author, client, namespaces, joinedStamp, true, relayed);
    }
}
