package io.concord.server.audit;

import io.concord.core.audit.AuditLine;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes audit events from any thread to the log file. One thread writes them in the order of their arrival, so that callers need
 * not wait. The queue is bounded: events that do not fit are lost and counted, and the log records their number as soon as it can
 * be written again.
 *
 * <p>Events are passed to the operating system as they come and synced to the disk within {@link #SYNC_MILLIS}; {@link
 * #recordDurably} returns only after its event is synced.
 */
public final class AuditLog implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(AuditLog.class.getName());

    /** Longest time until a written event is synced to the disk. */
    static final long SYNC_MILLIS = 1_000;

    static final long QUEUED_CHARACTERS_MAX = 16 << 20;
    private static final int BATCH_EVENTS_MAX = 1_000;
    private static final long RETRY_MILLIS = 1_000;
    private static final long DURABLE_MILLIS_MAX = 5_000;
    private static final long CLOSE_MILLIS_MAX = 5_000;
    private static final long TICK_MILLIS = 200;

    private final AuditSettings settings;
    private final String node;
    private final AuditMeter meter;
    private final Clock clock;
    private final AuditQueue queue = new AuditQueue();
    private final AtomicLong lost = new AtomicLong();
    private final FloodGuard floods = new FloodGuard();
    private final Thread writer;
    private volatile boolean failing;
    private final CountDownLatch closing = new CountDownLatch(1);

    /** Events taken from the queue and not yet written. Used by the writer thread only. */
    private final Deque<AuditQueue.Item> pending = new ArrayDeque<>();

    private @Nullable ChainFile file;
    private AuditLine known = AuditLine.NOTHING;
    private long retryAtNanos;
    private long syncedAtNanos;

    /** @param node id of this node, part of every line */
    public AuditLog(AuditSettings settings, String node, AuditMeter meter, Clock clock) {
        this.settings = settings;
        this.node = node;
        this.meter = meter;
        this.clock = clock;
        this.writer = new Thread(this::write, "concord-audit");
        writer.setDaemon(true);
    }

    /**
     * Opens the file and starts the writer thread. Without a file in the settings, this log discards all events.
     *
     * @throws IOException if the file cannot be opened
     */
    public void start() throws IOException {
        if (!settings.hasFile()) {
            return;
        }
        file = ChainFile.open(settings, this::event, clock, AuditLine.NOTHING);
        known = file.last();
        syncedAtNanos = System.nanoTime();
        record(event("started"));
        writer.start();
    }

    public AuditSettings settings() {
        return settings;
    }

    public boolean records(AuditKind kind) {
        return kind == AuditKind.ADMIN || settings.kinds().contains(kind);
    }

    /** Returns whether the last attempt to write failed. */
    public boolean isFailing() {
        return failing;
    }

    /** Returns the number of characters that wait to be written. */
    public long queuedCharacters() {
        return queue.characters();
    }

    /** Returns a new event with the members that all events have: time, node and name. */
    public AuditEvent event(String name) {
        return new AuditEvent()
                .with("time", clock.instant().toString())
                .with("node", node)
                .with("event", name);
    }

    /** Queues an event for the writer thread and never waits. The event is lost if the queue is full. */
    public void record(AuditEvent event) {
        if (settings.hasFile() && !queue.offer(new AuditQueue.Item(event, null))) {
            lost.incrementAndGet();
            meter.lost(1);
        }
    }

    /** Queues a refusal, unless there are too many like it: those are counted, and one line reports their number. */
    public void recordRefusal(String who, String code, Supplier<AuditEvent> event) {
        if (floods.admits(who, code, clock.millis())) {
            record(event.get());
        } else {
            meter.heldBack(1);
        }
    }

    /**
     * Queues an event and waits until it is on disk.
     *
     * @throws AuditUnavailableException if the log cannot be written in time; the event may still be written later
     */
    public void recordDurably(AuditEvent event) throws AuditUnavailableException {
        if (!settings.hasFile()) {
            return;
        }
        var onDisk = new CompletableFuture<Void>();
        if (failing || isClosing() || !queue.offer(new AuditQueue.Item(event, onDisk))) {
            throw new AuditUnavailableException(
                    isClosing() ? "the node is stopping" : "the audit log cannot be written");
        }
        try {
            onDisk.get(DURABLE_MILLIS_MAX, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new AuditUnavailableException("the audit log cannot be written");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AuditUnavailableException("the node is stopping");
        }
    }

    /** Writes the events that wait and a last one that says that the log was closed. Waits 5 s at most. */
    @Override
    public void close() {
        closing.countDown();
        try {
            writer.join(CLOSE_MILLIS_MAX);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isClosing() {
        return closing.getCount() == 0;
    }

    private void write() {
        boolean last = false;
        while (!last) {
            last = isClosing();
            try {
                take(last);
                if (last) {
                    addOwn(event("stopped"));
                }
                step(last);
            } catch (IOException | RuntimeException e) {
                fail(e);
            }
        }
        end();
    }

    private void take(boolean last) {
        if (last) {
            pending.addAll(queue.take(Integer.MAX_VALUE));
        } else {
            await();
        }
        for (var summary : floods.take(clock.millis(), last)) {
            addOwn(summarised(summary));
        }
    }

    /**
     * Waits for new events, but not for long: refusals may have to be summarised, or the file synced. While the log cannot be
     * written, new events stay in the queue, which is bounded.
     */
    private void await() {
        try {
            if (pending.isEmpty()) {
                pending.addAll(queue.await(TICK_MILLIS, failing ? 1 : BATCH_EVENTS_MAX));
            } else if (failing) {
                closing.await(TICK_MILLIS, TimeUnit.MILLISECONDS);
            } else {
                pending.addAll(queue.take(Math.max(0, BATCH_EVENTS_MAX - pending.size())));
            }
        } catch (InterruptedException e) {
            LOG.log(Level.DEBUG, "the writer of the audit log was interrupted; it continues", e);
        }
    }

    /** Adds an event of the log itself to those that wait. */
    private void addOwn(AuditEvent event) {
        pending.add(queue.own(event));
    }

    private void step(boolean last) throws IOException {
        if (failing && !last && System.nanoTime() - retryAtNanos < 0) {
            return;
        }
        var open = opened();
        boolean due = System.nanoTime() - syncedAtNanos >= TimeUnit.MILLISECONDS.toNanos(SYNC_MILLIS);
        boolean urgent = pending.stream().anyMatch(AuditQueue.Item::isAwaited);
        if (!open.isInPlace()) {
            throw new IOException("another process has moved, deleted or changed " + settings.file());
        }
        if (open.isFull()) {
            file = null;
            open = open.rotated();
            file = open;
        }
        recordLoss(open);
        if (!pending.isEmpty()) {
            open.append(pending.stream().map(AuditQueue.Item::event).toList());
        }
        known = open.last();
        if (urgent || due || last) {
            open.sync();
            syncedAtNanos = System.nanoTime();
        }
        written();
    }

    private ChainFile opened() throws IOException {
        var open = file;
        if (open == null) {
            open = ChainFile.open(settings, this::event, clock, known);
            file = open;
        }
        return open;
    }

    private void recordLoss(ChainFile open) throws IOException {
        long count = lost.getAndSet(0);
        if (count > 0) {
            try {
                open.append(List.of(event("lost").with("count", count)));
            } catch (IOException e) {
                lost.addAndGet(count);
                throw e;
            }
        }
    }

    private void written() {
        if (failing) {
            LOG.log(Level.INFO, "the audit log can be written again");
            failing = false;
        }
        meter.written(pending.size());
        for (var item : pending) {
            queue.done(item);
            item.written();
        }
        pending.clear();
    }

    /** Closes the file and fails the callers that wait for their event; all other events are tried again. */
    private void fail(Exception cause) {
        if (!failing) {
            LOG.log(
                    Level.ERROR,
                    "the audit log " + settings.file() + " cannot be written"
                            + (settings.failClosed()
                                    ? "; requests that need the permission admin are refused until it can be written again"
                                    : ""),
                    cause);
        }
        failing = true;
        retryAtNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS);
        closeFile();
        for (var items = pending.iterator(); items.hasNext(); ) {
            var item = items.next();
            if (item.isAwaited()) {
                items.remove();
                queue.done(item);
                item.failed(cause);
            }
        }
    }

    private void end() {
        closeFile();
        if (!pending.isEmpty()) {
            LOG.log(Level.ERROR, "the audit log was closed without its last " + pending.size() + " events");
        }
    }

    private void closeFile() {
        var open = file;
        file = null;
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the file of the audit log could not be closed", e);
        }
    }

    private AuditEvent summarised(FloodGuard.Summary summary) {
        return event("refusals-held-back")
                .with("count", summary.count())
                .with("since", Instant.ofEpochMilli(summary.sinceMillis()).toString())
                .with("from", summary.who().isEmpty() ? "others" : summary.who())
                .with("code", summary.code().isEmpty() ? "any" : summary.code());
    }
}
