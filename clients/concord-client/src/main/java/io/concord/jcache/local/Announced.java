package io.concord.jcache.local;

import io.concord.core.operation.Notice;
import io.concord.jcache.local.Outbox.Letter;
import io.concord.jcache.result.Relay;
import io.concord.transport.runtime.Timer;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** An open announcement of this instance. Thread-safe. */
final class Announced implements Relay.Announcement {
    private static final long OPEN_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(Notice.OPEN_MILLIS_MAX);

    /** A writer ends a forgotten announcement before the leader would execute its will. */
    private static final long OWN_EXPIRY_NANOS = OPEN_NANOS_MAX * 5 / 6;

    /** No instance stores these. */
    final NoticeKeys keys;

    /** Lets this instance store them again. */
    final Runnable unblock;

    /** Those of the keys and of the will. */
    final Set<LocalCache> caches;

    private final Notice notice;
    private final Outbox outbox;
    private volatile Runnable cancelExpiry = () -> {};

    // Guarded by this.
    /** Completes as {@link Letter#confirmed} does, for the last letter. */
    private CompletableFuture<Long> last = CompletableFuture.completedFuture(Outbox.REFUSED);

    private long expiryNanos;
    private boolean hasEnded;

    Announced(long number, NoticeKeys keys, NoticeKeys will, Outbox outbox) {
        this.keys = keys;
        this.unblock = keys.block();
        this.caches = new LinkedHashSet<>(keys.caches());
        caches.addAll(will.caches());
        this.notice = new Notice(number, keys.parts(), will.parts());
        this.outbox = outbox;
    }

    void expireBy(Timer timer, Runnable end) {
        cancelExpiry = timer.after(OWN_EXPIRY_NANOS, end);
    }

    /** Sends the announcement, unless it has ended or is under way. */
    CompletableFuture<Long> begin(long nowNanos, boolean awaits) {
        var letter = new Letter(notice, caches, awaits);
        synchronized (this) {
            if (hasEnded || !last.isDone()) {
                return last;
            }
            last = letter.confirmed;
            expiryNanos = nowNanos + 2 * OPEN_NANOS_MAX;
        }
        outbox.admit(letter);
        outbox.send(letter);
        return letter.confirmed;
    }

    /** Completes when the leader of a term, or a later one, has the announcement. */
    CompletableFuture<Long> repeat(long term, long nowNanos) {
        return whenAnswered()
                .thenCompose(
                        known -> known >= term ? CompletableFuture.completedFuture(known) : begin(nowNanos, false));
    }

    /** Returns the term of the leader that has the announcement; 0 for none. */
    synchronized long term() {
        return last.isCompletedExceptionally() ? 0 : last.getNow(0L);
    }

    /** Completes with the {@link #term}. */
    private synchronized CompletableFuture<Long> whenAnswered() {
        return last.exceptionally(failure -> Outbox.REFUSED);
    }

    @Override
    public synchronized CompletionStage<?> arrived() {
        return last;
    }

    /** Completes when the end is in the outbox. It must not overtake the announcement. */
    CompletableFuture<?> end() {
        cancelExpiry.run();
        long expiry;
        synchronized (this) {
            hasEnded = true;
            expiry = expiryNanos;
        }
        return whenAnswered().thenRun(() -> outbox.end(notice.announcement(), expiry));
    }
}
