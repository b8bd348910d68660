package io.concord.core.state;

import io.concord.core.model.Author;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.operation.Recalls;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The entries that clients may answer from their own memory. A lent entry does not change, so such a copy always equals the committed
 * entry. The state knows the namespaces of each holder, but not who has which key. Immutable: {@link Lending} changes it.
 */
public final class Loans {
    static final Loans NONE =
            new Loans(new Counters(0, 0), PersistentMap.empty(), PersistentMap.empty(), List.of(), List.of());

    /** The last id of a holder and the last number of a recall. Neither is used twice. */
    record Counters(long holder, long recall) {}

    /**
     * A client that borrows entries.
     *
     * @param confirmed the newest recall whose loans it has dropped
     */
    public record Holder(
            long id, Author author, String client, List<Namespace> namespaces, long deadlineMillis, long confirmed) {
        Holder until(long otherMillis) {
            return new Holder(id, author, client, namespaces, otherMillis, confirmed);
        }

        boolean owes(Recall recall) {
            return recall.isOpen()
                    && recall.number() > confirmed
                    && namespaces.contains(recall.keys().namespace());
        }
    }

    /**
     * A recall. After all holders have confirmed it, it keeps its keys from being lent until its write comes again.
     *
     * @param writer a hash of the request that waits for it
     * @param pauses whether nothing in the namespace is lent meanwhile; otherwise a write of many entries could wait for ever
     * @param sinceMillis when it was opened, or when it was settled
     */
    record Recall(long number, Recalls.Keys keys, int writer, boolean pauses, boolean isOpen, long sinceMillis) {
        Recall settled(long nowMillis) {
            return new Recall(number, keys, writer, pauses, false, nowMillis);
        }

        boolean bars(Namespace namespace, Key key) {
            return pauses ? keys.namespace().equals(namespace) : keys.contains(namespace, key);
        }
    }

    /** A holder that has kept a write waiting, until a time of the cluster. */
    public record Delay(Author author, String client, long millis, long endMillis) {}

    final Counters last;
    final PersistentMap<Long, Holder> holders;

    /** Never has an empty map. */
    final PersistentMap<Namespace, PersistentMap<Key, Key>> lent;

    /** By ascending number. */
    final List<Recall> recalls;

    private final List<Delay> delays;

    Loans(
            Counters last,
            PersistentMap<Long, Holder> holders,
            PersistentMap<Namespace, PersistentMap<Key, Key>> lent,
            List<Recall> recalls,
            List<Delay> delays) {
        this.last = last;
        this.holders = holders;
        this.lent = lent;
        this.recalls = List.copyOf(recalls);
        this.delays = List.copyOf(delays);
    }

    public boolean isLent(Namespace namespace, Key key) {
        var keys = lent.get(namespace);
        return keys != null && keys.get(key) != null;
    }

    /** Returns whether a key waits for the confirmation of a recall. */
    public boolean isRecalled(Namespace namespace, Key key) {
        return recalls.stream()
                .anyMatch(recall -> recall.isOpen() && recall.keys().contains(namespace, key));
    }

    public int lentCount(Namespace namespace) {
        var keys = lent.get(namespace);
        return keys == null ? 0 : keys.size();
    }

    public List<Holder> holders() {
        var all = new ArrayList<Holder>();
        holders.forEach(holder -> all.add(holder.getValue()));
        return all;
    }

    public int holderCount() {
        return holders.size();
    }

    /** Returns the number of all recalls so far, which is also the number of the newest one. */
    public long recallCount() {
        return last.recall();
    }

    /** Returns the newest long delays, the oldest first. */
    public List<Delay> delays() {
        return delays;
    }

    /** Returns the long delays that ended after a time of the cluster. */
    public List<Delay> delaysSince(long timeMillis) {
        return delays.stream().filter(delay -> delay.endMillis() > timeMillis).toList();
    }

    /** Returns a holder if it belongs to this author. */
    public Optional<Holder> holder(long id, Author author) {
        return Optional.ofNullable(holders.get(id))
                .filter(holder -> holder.author().equals(author));
    }

    /** Returns the recalls after {@code seen} that a holder must confirm. It is right on any member, however far that is behind. */
    public Recalls owedBy(Holder holder, long seen) {
        return new Recalls(
                Math.max(seen, last.recall()),
                recalls.stream()
                        .filter(recall -> recall.number() > seen && holder.owes(recall))
                        .map(Recall::keys)
                        .toList());
    }
}
