package io.concord.core.state;

import io.concord.core.model.Author;
import io.concord.core.model.Namespace;
import io.concord.core.operation.Invalidated;
import io.concord.core.operation.Invalidation;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.BatchOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;

/** Answers the questions about local caches from one {@link KeyspaceView}. Confirmations are not in the state, so callers supply them. */
public final class Subscriptions {
    /** Bounds the caches in one answer to about 100 KB. */
    private static final int SLOTS_MAX = 2 * Invalidations.KEPT_MAX;

    private final long revision;
    private final Contents contents;
    private final Invalidations invalidations;

    Subscriptions(State state) {
        this.revision = state.revision();
        this.contents = state.contents();
        this.invalidations = state.invalidations();
    }

    /** Returns the subscribers by ascending id. */
    public List<Subscriber> all() {
        var all = new ArrayList<Subscriber>();
        invalidations.subscribers().byId().forEachValue(all::add);
        return all;
    }

    public boolean isEmpty() {
        return invalidations.subscribers().byId().isEmpty();
    }

    public Optional<Subscriber> find(long id) {
        return Optional.ofNullable(invalidations.subscribers().byId().get(id));
    }

    /** Returns the subscriber for which a request may confirm. */
    public Optional<Subscriber> find(BatchOperation.Changes request, Author author) {
        return Optional.ofNullable(invalidations.subscribers().find(request.subscriber(), author, request.client()));
    }

    public BatchOutcome.Changed changes(BatchOperation.Changes request, Author author) {
        var caches = new ArrayList<Invalidated>();
        int slotsLeft = SLOTS_MAX;
        for (var namespace : request.namespaces()) {
            var table = invalidations.caches().get(namespace);
            var cache = table == null
                    ? new Invalidated(Invalidated.CLOSED, List.of())
                    : table.after(request.seen(), slotsLeft);
            slotsLeft -= cache.slots().size();
            var space = contents.space(namespace);
            caches.add(new Invalidated(
                    cache.all(),
                    cache.slots(),
                    space == null ? 0 : space.eviction().maxAgeMillis()));
        }
        boolean active = find(request, author)
                .filter(known ->
                        !known.suspended() && request.namespaces().stream().allMatch(known::has))
                .isPresent();
        var tags = invalidations.everywhere().after(request.seen(), SLOTS_MAX);
        return new BatchOutcome.Changed(revision, invalidations.stamp(), active, caches, tags);
    }

    /** Returns the stamp of the last invalidation that concerns one of these caches. */
    public long newestStamp(List<Namespace> namespaces) {
        long newest = invalidations.everywhere().newestStamp();
        for (var namespace : namespaces) {
            var table = invalidations.caches().get(namespace);
            newest = Math.max(newest, table == null ? 0 : table.newestStamp());
        }
        return newest;
    }

    /** Returns whether a subscriber must confirm a later stamp. */
    public boolean owes(Subscriber subscriber, long confirmed) {
        return Math.max(confirmed, subscriber.joinedStamp()) < newestStamp(subscriber.namespaces());
    }

    /**
     * Returns whether a write may be answered. False if this view lacks the write, because it may lack subscribers, too.
     *
     * @param confirmedById the highest stamp that a subscriber has confirmed; 0 if unknown
     */
    public boolean isConfirmed(Invalidation write, LongUnaryOperator confirmedById) {
        for (var byId : invalidations.subscribers().byId()) {
            var subscriber = byId.getValue();
            long confirmed = Math.max(confirmedById.applyAsLong(subscriber.id()), subscriber.joinedStamp());
            if (confirmed < write.stamp()
                    && write.namespace().map(subscriber::has).orElseGet(() -> owes(subscriber, confirmed))) {
                return false;
            }
        }
        return invalidations.stamp() >= write.stamp();
    }
}
