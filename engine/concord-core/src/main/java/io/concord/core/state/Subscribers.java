package io.concord.core.state;

import io.concord.core.model.Author;
import io.concord.core.model.Namespace;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * All subscribers. Immutable.
 *
 * @param counts the number of subscribers of each namespace that has any
 */
record Subscribers(long lastId, PersistentMap<Long, Subscriber> byId, PersistentMap<Namespace, Integer> counts) {
    static final Subscribers NONE = after(0);

    static Subscribers after(long lastId) {
        return new Subscribers(lastId, PersistentMap.empty(), PersistentMap.empty());
    }

    boolean has(Namespace namespace) {
        return counts.get(namespace) != null;
    }

    /** Also compares the client, whose id may be from an earlier cluster. */
    @Nullable Subscriber find(long id, Author author, String client) {
        var found = byId.get(id);
        return found != null && found.author().equals(author) && found.client().equals(client) ? found : null;
    }

    Subscribers with(Subscriber subscriber) {
        long id = subscriber.id();
        return new Subscribers(
                Math.max(lastId, id), byId.put(id, subscriber), without(id).counted(subscriber, 1));
    }

    Subscribers without(long id) {
        var known = byId.get(id);
        return known == null ? this : new Subscribers(lastId, byId.remove(id), counted(known, -1));
    }

    private PersistentMap<Namespace, Integer> counted(Subscriber subscriber, int delta) {
        var all = counts;
        for (var namespace : subscriber.namespaces()) {
            int count = Objects.requireNonNullElse(all.get(namespace), 0) + delta;
            all = count == 0 ? all.remove(namespace) : all.put(namespace, count);
        }
        return all;
    }
}
