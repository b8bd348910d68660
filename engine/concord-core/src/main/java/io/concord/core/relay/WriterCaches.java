package io.concord.core.relay;

import io.concord.core.model.Namespace;
import io.concord.core.operation.Notice;
import io.concord.core.operation.Subscribe;
import io.concord.core.state.Subscriptions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The caches that each subscriber has changed, as one leader knows them. The leader clears them if the subscriber vanishes. Not thread-safe. */
final class WriterCaches {
    private final Absences absences;
    private final Map<Writer, Set<Namespace>> byClient = new HashMap<>();

    WriterCaches(Absences absences) {
        this.absences = absences;
    }

    /** Notes a request of a subscriber. It counts as a reader until it sends a notice. */
    void meet(Writer client) {
        byClient.computeIfAbsent(client, first -> new HashSet<>());
    }

    void add(Writer writer, List<Notice.Part> parts) {
        var caches = byClient.get(writer);
        if (caches != null && caches.size() < Subscribe.RELAYED_NAMESPACES_MAX) {
            parts.forEach(part -> caches.add(part.namespace()));
        }
    }

    boolean isReader(Writer client) {
        var caches = byClient.get(client);
        return caches != null && caches.isEmpty();
    }

    /** Forgets the clients that have unsubscribed. Waits until they are many, because it tests all subscribers. */
    void retain(Subscriptions view, int subscribers) {
        if (byClient.size() > 2 * subscribers) {
            var subscribed = view.all().stream().map(Writer::of).collect(Collectors.toSet());
            byClient.keySet().removeIf(client -> !subscribed.contains(client) && !absences.has(client));
        }
    }

    /** Returns the clears that are due. A client that this leader has never met may have changed any of its caches. */
    List<Notice.Part> due(long nowMillis) {
        var caches = new TreeSet<Namespace>();
        absences.takeDue(nowMillis).forEach((client, subscribed) -> {
            var changed = byClient.remove(client);
            caches.addAll(changed == null ? subscribed : changed);
        });
        return caches.stream().map(cache -> new Notice.Part(cache, List.of())).toList();
    }
}
