package io.concord.core.state;

import io.concord.core.model.Entry;
import io.concord.core.model.Key;
import io.concord.core.model.Tag;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The secondary indexes of one namespace: its entries by deadline, by lease and by tag. */
record SecondaryIndexes(
        PersistentMap<Position, Entry> byDeadline,
        PersistentMap<Position, Entry> byLease,
        PersistentMap<Tagged, Entry> byTag) {
    static final SecondaryIndexes NONE =
            new SecondaryIndexes(PersistentMap.empty(), PersistentMap.empty(), PersistentMap.empty());

    /** A position in the index by deadline or by lease: the deadline or the lease id, followed by the key of the entry. */
    record Position(long number, Key key) implements Comparable<Position> {
        @Override
        public int compareTo(Position other) {
            int order = Long.compare(number, other.number);
            return order == 0 ? key.compareTo(other.key) : order;
        }
    }

    /** A position in the index by tag: the tag, followed by the key of the entry. */
    record Tagged(Tag tag, Key key) implements Comparable<Tagged> {
        @Override
        public int compareTo(Tagged other) {
            int order = tag.compareTo(other.tag);
            return order == 0 ? key.compareTo(other.key) : order;
        }
    }

    /** Returns the entries whose deadline is at this time or before, the earliest first. */
    PersistentMap<Position, Entry> dueBy(long timeMillis) {
        return byDeadline.takeWhile(position -> position.number() <= timeMillis);
    }

    boolean hasLeased() {
        return !byLease.isEmpty();
    }

    /** Returns the entries of a lease in ascending order of keys. */
    List<Entry> ofLease(long leaseId) {
        return values(byLease.dropWhile(position -> position.number() < leaseId)
                .takeWhile(position -> position.number() == leaseId));
    }

    /** Returns the entries with a tag in ascending order of keys. */
    List<Entry> tagged(Tag tag) {
        return values(byTag.dropWhile(tagged -> tagged.tag().compareTo(tag) < 0)
                .takeWhile(tagged -> tagged.tag().equals(tag)));
    }

    /** Returns the number of tags of all entries. A tag counts once for each entry that has it. */
    int tagCount() {
        return byTag.size();
    }

    /**
     * Returns the indexes with a new or replaced entry.
     *
     * @param previous the existing entry of this key; null if there is none
     */
    SecondaryIndexes with(Entry entry, @Nullable Entry previous) {
        // At equal positions the new entry replaces the previous one.
        return previous == null
                        || (previous.lifetime().equals(entry.lifetime())
                                && previous.tags().equals(entry.tags()))
                ? with(entry)
                : without(previous).with(entry);
    }

    private SecondaryIndexes with(Entry entry) {
        var lifetime = entry.lifetime();
        var tagged = byTag;
        for (var tag : entry.tags()) {
            tagged = tagged.put(new Tagged(tag, entry.key()), entry);
        }
        return new SecondaryIndexes(
                lifetime.hasDeadline() ? byDeadline.put(byDeadline(entry), entry) : byDeadline,
                lifetime.hasLease() ? byLease.put(byLease(entry), entry) : byLease,
                tagged);
    }

    /** Returns the indexes without an entry, which must be in them. */
    SecondaryIndexes without(Entry entry) {
        var lifetime = entry.lifetime();
        var tagged = byTag;
        for (var tag : entry.tags()) {
            tagged = tagged.remove(new Tagged(tag, entry.key()));
        }
        return new SecondaryIndexes(
                lifetime.hasDeadline() ? byDeadline.remove(byDeadline(entry)) : byDeadline,
                lifetime.hasLease() ? byLease.remove(byLease(entry)) : byLease,
                tagged);
    }

    /**
     * Returns the indexes without many entries, which must be in them. There may be a million, so this is faster than removing
     * them one by one.
     */
    SecondaryIndexes without(PersistentMap<Key, Entry> removed) {
        var deadlines = new ArrayList<Position>();
        var leases = new ArrayList<Position>();
        for (var named : removed) {
            var entry = named.getValue();
            if (entry.lifetime().hasDeadline()) {
                deadlines.add(byDeadline(entry));
            }
            if (entry.lifetime().hasLease()) {
                leases.add(byLease(entry));
            }
        }
        return new SecondaryIndexes(
                byDeadline.removeAll(sorted(deadlines)),
                byLease.removeAll(sorted(leases)),
                byTag.removeAll(tagsOf(removed)));
    }

    /** Returns the indexes without the entries of a lease. {@code removed} must be exactly these entries. */
    SecondaryIndexes withoutLease(long leaseId, PersistentMap<Key, Entry> removed) {
        var others = byLease.takeWhile(position -> position.number() < leaseId)
                .followedBy(byLease.dropWhile(position -> position.number() <= leaseId));
        return new SecondaryIndexes(byDeadline, others, byTag.removeAll(tagsOf(removed)));
    }

    private static List<Tagged> tagsOf(PersistentMap<Key, Entry> removed) {
        var tags = new ArrayList<Tagged>();
        for (var named : removed) {
            named.getValue().tags().forEach(tag -> tags.add(new Tagged(tag, named.getKey())));
        }
        return sorted(tags);
    }

    private static Position byDeadline(Entry entry) {
        return new Position(entry.lifetime().deadlineMillis(), entry.key());
    }

    private static Position byLease(Entry entry) {
        return new Position(entry.lifetime().leaseId(), entry.key());
    }

    private static List<Entry> values(PersistentMap<?, Entry> position) {
        var entries = new ArrayList<Entry>(position.size());
        new Values<>(position.iterator()).forEachRemaining(entries::add);
        return entries;
    }

    private static <T extends Comparable<T>> List<T> sorted(List<T> positions) {
        positions.sort(null);
        return positions;
    }
}
