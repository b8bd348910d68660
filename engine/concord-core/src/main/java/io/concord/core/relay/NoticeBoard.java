package io.concord.core.relay;

import io.concord.core.model.Author;
import io.concord.core.model.Namespace;
import io.concord.core.operation.Invalidated;
import io.concord.core.operation.Notice;
import io.concord.core.operation.PolledCache;
import io.concord.core.operation.Position;
import io.concord.core.operation.Subscribe;
import io.concord.core.protocol.batch.BatchOperation.Listen;
import io.concord.core.protocol.batch.BatchOperation.Notify;
import io.concord.core.protocol.batch.BatchOutcome.PollResponse;
import io.concord.core.relay.OpenAnnouncements.Life;
import io.concord.core.state.Dismissals;
import io.concord.core.state.Subscriber;
import io.concord.core.state.Subscriptions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The leader's memory for one term. It numbers the notices, tells each client those that it has not seen, and knows when a writer
 * may be answered. It has no thread and no clock; times are monotonic milliseconds. Thread-safe.
 *
 * <p>A deposed leader can go on without harm. A writer sends a notice only if it knows that the term was current after its commit,
 * and subscribers that know a later term confirm nothing here.
 */
public final class NoticeBoard {
    /** Without a renewal or a pulse for this long, writers may have given up evictions. */
    private static final long OUTAGE_MILLIS = 1_200;

    private final long term;
    private final Journal journal;
    private final OpenAnnouncements announcements = new OpenAnnouncements();
    private final Map<Long, Reader> readers = new HashMap<>();
    private Subscriptions led;
    private @Nullable Recovery recovery;

    /** The number of the last change of the recovery's id. */
    private long recoveryNumber;

    private long pulsedMillis;
    private long servedMillis;

    private static final class Reader {
        long confirmed;

        /** The number of the last notice for this subscriber. */
        long due;

        final Lag lag = new Lag();
    }

    /** The notices of one request, and the subscribers that have not confirmed them. */
    public static final class Posted {
        private final Queue<Long> awaited = new ArrayDeque<>();
        private long number;
    }

    /** Begins a term. The view must contain all entries of earlier terms. */
    public NoticeBoard(long term, Subscriptions view, long nowMillis) {
        this.term = term;
        this.led = view;
        this.journal = new Journal(view.caches());
        this.pulsedMillis = nowMillis;
        this.servedMillis = nowMillis;
        beginRecovery(nowMillis);
    }

    public long term() {
        return term;
    }

    /** Takes a view that has no entry of a later term. A writer must not learn from such an entry that a subscriber has left. */
    public synchronized void advance(Subscriptions view) {
        led = view;
    }

    /** Runs the timers. Call it as often as {@link Dismissals#next}. */
    public synchronized void pulse(long nowMillis) {
        noticeOutage(nowMillis);
        // A single silent subscriber is no outage: it has probably died.
        if (led.all().stream().filter(Subscriber::relayed).count() < 2) {
            servedMillis = nowMillis;
        }
        readers.keySet().removeIf(id -> led.find(id).isEmpty());
        journal.retain(led::isOpen);
        if (!announcements.isEmpty()) {
            relay(null, announcements.due(lives(), nowMillis));
        }
        if (recovery != null) {
            relay(null, recovery.giveUp(nowMillis));
            endRecoveryIfOver();
        }
    }

    private Function<Writer, Life> lives() {
        var lives = new HashMap<Writer, Life>();
        led.all().forEach(one -> lives.put(Writer.of(one), one.suspended() ? Life.SUSPENDED : Life.ACTIVE));
        return writer -> lives.getOrDefault(writer, Life.GONE);
    }

    private void noticeOutage(long nowMillis) {
        boolean isOutage = nowMillis - Math.min(pulsedMillis, servedMillis) >= OUTAGE_MILLIS;
        if (isOutage && (recovery == null || recovery.isReached())) {
            beginRecovery(nowMillis);
        }
        pulsedMillis = nowMillis;
    }

    private void beginRecovery(long nowMillis) {
        var begun = new Recovery((term << Integer.SIZE) + (journal.number() & Integer.MAX_VALUE), nowMillis);
        if (recovery != null) {
            begun.resume(recovery);
        }
        led.all().stream().filter(Subscriber::relayed).forEach(begun::await);
        if (!begun.isOver()) {
            recovery = begun;
            recoveryNumber = journal.add(null, List.of());
        }
    }

    private void endRecoveryIfOver() {
        if (recovery != null && recovery.isOver()) {
            recovery = null;
            recoveryNumber = journal.add(null, List.of());
        }
    }

    /** Records the confirmation and the report in a request. Returns whether that has ended a recovery. */
    public synchronized boolean heard(Listen request, Author author, long nowMillis) {
        if (led.find(request, author).isPresent()) {
            var reader = reader(request.subscriber());
            reader.confirmed =
                    Math.max(reader.confirmed, Math.min(request.seen().numberIn(term), journal.number()));
            reader.lag.confirmed(reader.confirmed, nowMillis);
        }
        if (recovery == null) {
            return false;
        }
        recovery.heard(new Writer(author, request.client()), request.delivered());
        endRecoveryIfOver();
        return recovery == null;
    }

    /** Notes that a majority has just confirmed the term for a client's request. Call it before that request's answer. */
    public synchronized void served(long nowMillis) {
        noticeOutage(nowMillis);
        servedMillis = nowMillis;
        if (recovery != null && !recovery.isReached()) {
            recovery.reached(nowMillis);
            recoveryNumber = journal.add(null, List.of());
        }
    }

    /** Returns whether the client has done its part of a recovery that is still going on. */
    public synchronized boolean awaitsOthers(Listen request) {
        return recovery != null && recovery.id() == request.delivered();
    }

    /** Records the ends and the notices of a request. Empty if too many announcements are open. */
    public synchronized Optional<Posted> post(Notify request, Author author, long nowMillis) {
        var writer = new Writer(author, request.listen().client());
        request.ends().forEach(end -> relay(writer, announcements.end(writer, end)));
        if (!announcements.hasRoomFor(request.notices())) {
            return Optional.empty();
        }
        var posted = new Posted();
        for (var notice : request.notices()) {
            var parts = notice.evicted().stream()
                    .filter(part -> led.isOpen(part.namespace()))
                    .toList();
            var concerned = relay(writer, parts);
            if (request.awaits()) {
                posted.awaited.addAll(concerned);
                concerned.forEach(id -> reader(id).lag.awaited(journal.number(), nowMillis));
            }
            if (notice.announcement() != Notice.PLAIN) {
                announcements.add(writer, notice, journal.number(), lives().apply(writer), nowMillis);
            }
        }
        posted.number = journal.number();
        return Optional.of(posted);
    }

    /** Returns the subscribers that must confirm. One that adds a cache later asks for its notices before it uses the cache. */
    private List<Long> relay(@Nullable Writer writer, List<Notice.Part> parts) {
        var concerned = new ArrayList<Long>();
        if (!parts.isEmpty()) {
            long number = journal.add(writer, parts);
            for (var subscriber : led.all()) {
                if (subscriber.relayed()
                        && hasAny(subscriber, parts)
                        && !Writer.of(subscriber).equals(writer)) {
                    reader(subscriber.id()).due = number;
                    concerned.add(subscriber.id());
                }
            }
        }
        return concerned;
    }

    private static boolean hasAny(Subscriber subscriber, List<Notice.Part> parts) {
        for (var part : parts) {
            if (subscriber.has(part.namespace())) {
                return true;
            }
        }
        return false;
    }

    private Reader reader(long id) {
        return readers.computeIfAbsent(id, first -> new Reader());
    }

    /** Returns whether the writer may be answered. */
    public synchronized boolean isConfirmed(Posted posted) {
        for (var id = posted.awaited.peek(); id != null; id = posted.awaited.peek()) {
            var reader = readers.get(id);
            if (reader != null
                    && reader.confirmed < posted.number
                    && led.find(id).isPresent()) {
                return false;
            }
            posted.awaited.remove();
        }
        return true;
    }

    /** Returns the usual time that writers have lately waited for each subscriber, if they have done so often enough. */
    public synchronized Map<Long, Long> lagsMillis(long nowMillis) {
        var lags = new HashMap<Long, Long>();
        readers.forEach((id, reader) -> reader.lag.medianMillis(nowMillis).ifPresent(lag -> lags.put(id, lag)));
        return lags;
    }

    /** Returns whether the clients are recovering from an outage or an election. */
    public synchronized boolean isRecovering() {
        return recovery != null;
    }

    /** Adds the notices that a subscriber has confirmed and owes. */
    public synchronized Dismissals.Heard withNotices(long subscriber, Dismissals.Heard heard) {
        var reader = readers.get(subscriber);
        return reader == null
                ? heard
                : new Dismissals.Heard(heard.stamp(), heard.count(), reader.confirmed, reader.due);
    }

    /** Returns whether a waiting request must be answered. */
    public synchronized boolean hasChanges(Listen request, Subscriptions view) {
        var reader = readers.get(request.subscriber());
        long due = Math.max(Journal.EARLIER, Math.max(recoveryNumber, reader == null ? 0 : reader.due));
        return due > request.seen().numberIn(term)
                || view.find(request.subscriber())
                        .filter(subscriber ->
                                view.newestStamp(subscriber, request.seen().stamp()) > 0)
                        .isPresent();
    }

    /** Answers a request, with the newest view of this member. */
    public synchronized PollResponse answer(Listen request, Author author, Subscriptions view) {
        var subscriber = view.find(request, author);
        boolean isActive = subscriber.filter(known -> !known.suspended()).isPresent();
        var named = request.subscriber() == Subscribe.JOIN ? request.namespaces() : List.<Namespace>of();
        var caches = subscriber.map(Subscriber::namespaces).orElseGet(() -> List.copyOf(new TreeSet<>(named)));

        // Each notice of an earlier leader has waited for an active subscriber, or its writer sends it again.
        long seen = Math.max(request.seen().numberIn(term), isActive ? Journal.EARLIER : 0);
        var reader = new Writer(author, request.client());
        var noticed = journal.after(seen, reader, caches);
        var listed = new TreeSet<>(named);
        listed.addAll(noticed.keySet());
        subscriber.ifPresent(
                known -> listed.addAll(view.changed(known, request.seen().stamp())));

        var open = announcements.of(listed, reader);
        var news = new ArrayList<PolledCache>();
        view.logged(
                listed,
                request.seen().stamp(),
                (cache, logged) -> news.add(new PolledCache(
                        cache,
                        view.isRelayed(cache),
                        logged,
                        noticed.getOrDefault(cache, Invalidated.NOTHING),
                        open.getOrDefault(cache, Invalidated.NOTHING))));
        return new PollResponse(
                view.revision(),
                new Position(view.stamp(), term, journal.number()),
                isActive,
                recovery == null ? 0 : recovery.id(),
                news,
                view.tags(request.seen().stamp()));
    }
}
