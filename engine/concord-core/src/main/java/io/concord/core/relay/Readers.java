package io.concord.core.relay;

import io.concord.core.model.Namespace;
import io.concord.core.operation.Notice;
import io.concord.core.operation.Position;
import io.concord.core.operation.Subscribe;
import io.concord.core.state.Subscriptions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Holds the polls of subscribers until they have notices, and the requests of writers until those are confirmed. The cost of a poll does
 * not depend on the number of other subscribers or writers. Not thread-safe.
 */
final class Readers {
    /** A client replaces a poll that seems to be stuck. */
    private static final int POLLS_MAX = 4;

    /** With more waiting writers, the oldest writer must resend its notices. That leaves room on the node's connections for the polls. */
    private static final int WRITERS_MAX = 4_000;

    private final long term;

    private final Map<Long, Reader> byId = new LinkedHashMap<>();
    private final Map<Namespace, List<Reader>> byCache = new HashMap<>();
    private final Map<Posted, HeldRequest> writers = new LinkedHashMap<>();
    private final Rounds rounds;
    private List<HeldRequest> ended = new ArrayList<>();
    private Subscriptions view;
    /** The number that all subscribers should see, although no writer waits for that. */
    private long broadcast = Journal.EARLIER;

    private boolean isClosed;

    Readers(long term, Subscriptions view, long nowMillis) {
        this.term = term;
        this.view = view;

        this.rounds = new Rounds(nowMillis);
        takeSubscribers(nowMillis);
    }

    Collection<Reader> all() {
        return byId.values();
    }

    @Nullable Reader find(long id) {
        return byId.get(id);
    }

    /** Returns the subscriber for which a client's request may confirm. */
    @Nullable Reader find(long id, Writer client) {
        var reader = byId.get(id);
        return reader != null && reader.client.equals(client) ? reader : null;
    }

    void advance(Subscriptions next, long nowMillis) {
        var before = view;
        view = next;
        if (!next.hasSameSubscribers(before)) {
            takeSubscribers(nowMillis);
        }
        if (next.stamp() != before.stamp()) {
            all().forEach(this::answerPolls);
        }
    }

    /** A subscriber that is new to this leader can have a lease from before. */
    private void takeSubscribers(long nowMillis) {
        byCache.clear();
        var left = new LinkedHashMap<>(byId);
        for (var subscriber : view.all()) {
            var known = left.remove(subscriber.id());
            if (known != null) {
                known.subscriber = subscriber;
            } else if (subscriber.relayed()) {
                byId.put(subscriber.id(), new Reader(subscriber, nowMillis));
            }
        }
        byId.keySet().removeAll(left.keySet());
        for (var reader : left.values()) {
            rounds.confirmed(reader, nowMillis);
            reader.isOver = true;
            answerWriters(reader);
            endPolls(reader, Long.MAX_VALUE);
        }
    }

    /** Makes notices due for the other subscribers of their caches. A subscriber that adds a cache later asks for its notices before it uses the cache. */
    Posted post(@Nullable Writer writer, List<Notice.Part> parts, long number, long nowMillis) {
        var audiences = new LinkedHashMap<Namespace, List<Reader>>();
        boolean isPaced = false;
        for (var part : parts) {
            isPaced |= audiences.computeIfAbsent(part.namespace(), this::of).size() >= Rounds.READERS_MIN;
        }
        var concerned = new ArrayList<Reader>();
        for (var audience : audiences.values()) {
            concerned.ensureCapacity(audience.size());
            for (var reader : audience) {
                if (reader.confirmed < number && !reader.client.equals(writer)) {
                    concerned.add(reader);
                    post(reader, number, isPaced, nowMillis);
                }
            }
        }
        return new Posted(number, concerned.toArray(new Reader[0]), isPaced);
    }

    private void post(Reader reader, long number, boolean isPaced, long nowMillis) {
        if (reader.posted >= number) {
            return;
        }
        boolean awaitsRound = reader.due < reader.posted;
        reader.posted = number;
        if (!isPaced) {
            makeDue(reader, nowMillis);
        } else if (!awaitsRound) {
            rounds.add(reader, nowMillis);
        }
    }

    private List<Reader> of(Namespace cache) {
        return byCache.computeIfAbsent(
                cache,
                first -> all().stream()
                        .filter(reader -> reader.subscriber.has(cache))
                        .toList());
    }

    private void makeDue(Reader reader, long nowMillis) {
        reader.due = reader.posted;
        if (reader.confirmed < reader.due) {
            reader.lag.awaited(reader.due, nowMillis);
        }
        answerPolls(reader);
    }

    void broadcast(long number) {
        broadcast = number;
        all().forEach(this::answerPolls);
    }

    void confirm(Reader reader, long number, long nowMillis) {
        if (number > reader.confirmed) {
            reader.confirmed = number;
            reader.lag.confirmed(number, nowMillis);
            if (number >= reader.due) {
                rounds.confirmed(reader, nowMillis);
            }
            answerWriters(reader);
        }
    }

    /** Holds a poll. The poll of an unknown subscriber ends at once. */
    void hold(@Nullable Reader reader, Reader.Poll poll) {
        if (reader == null || isClosed || hasChanges(reader, poll.seen())) {
            ended.add(poll.request().met());
            return;
        }
        reader.polls.add(poll);
        if (reader.polls.size() > POLLS_MAX) {
            ended.add(reader.polls.remove().request());
        }
    }

    /** Holds the request of a writer. */
    void hold(Posted posted, HeldRequest request) {
        writers.put(posted, request);
        if (posted.isPaced) {
            rounds.addWriter();
        }
        awaitNext(posted);
        if (writers.size() > (isClosed ? 0 : WRITERS_MAX)) {
            var oldestFirst = writers.values().iterator();
            ended.add(oldestFirst.next());
            oldestFirst.remove();
        }
    }

    private boolean hasChanges(Reader reader, Position seen) {
        return Math.max(broadcast, reader.due) > seen.numberIn(term)
                || view.newestStamp(reader.subscriber, seen.stamp()) > 0;
    }

    private void answerPolls(Reader reader) {
        for (var each = reader.polls.iterator(); each.hasNext(); ) {
            var poll = each.next();
            if (hasChanges(reader, poll.seen())) {
                ended.add(poll.request().met());
                each.remove();
            }
        }
    }

    private void answerWriters(Reader reader) {
        if (!reader.awaiting.isEmpty()) {
            var awaiting = List.copyOf(reader.awaiting);
            reader.awaiting.clear();
            awaiting.forEach(this::awaitNext);
        }
    }

    private void awaitNext(Posted posted) {
        var reader = posted.awaited();
        if (reader != null) {
            reader.awaiting.add(posted);
        } else if (writers.containsKey(posted)) {
            ended.add(Objects.requireNonNull(writers.remove(posted)).met());
        }
    }

    /** Ends the leases of suspended subscribers, and the requests, whose time is over. */
    void expire(long nowMillis) {
        for (var reader : all()) {
            if (reader.subscriber.suspended() && nowMillis - reader.renewedMillis > Subscribe.LEASE_MILLIS) {
                reader.isOver = true;
                answerWriters(reader);
            }
            endPolls(reader, nowMillis);
        }
        endWriters(nowMillis);
    }

    /** Ends all requests, also later ones. */
    void close() {
        isClosed = true;
        all().forEach(reader -> endPolls(reader, Long.MAX_VALUE));
        endWriters(Long.MAX_VALUE);
    }

    private void endPolls(Reader reader, long nowMillis) {
        reader.polls.removeIf(poll -> endIfLate(poll.request(), nowMillis));
    }

    private void endWriters(long nowMillis) {
        writers.values().removeIf(request -> endIfLate(request, nowMillis));
    }

    private boolean endIfLate(HeldRequest request, long nowMillis) {
        return request.untilMillis <= nowMillis && ended.add(request);
    }

    long nextRoundMillis() {
        return rounds.dueMillis();
    }

    /** Begins a round if one is due, and returns each ended request once. */
    List<HeldRequest> takeEnded(long nowMillis) {
        if (rounds.dueMillis() <= nowMillis) {
            rounds.begin(nowMillis).forEach(reader -> makeDue(reader, nowMillis));
        }
        if (ended.isEmpty()) {
            return List.of();
        }
        var taken = ended;
        ended = new ArrayList<>();
        return taken;
    }
}
