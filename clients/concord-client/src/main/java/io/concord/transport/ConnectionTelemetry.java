package io.concord.transport;

import io.concord.core.model.Namespace;
import io.concord.core.operation.Reply;
import io.concord.spi.Failures;
import io.concord.spi.Futures;
import io.concord.telemetry.ClusterListener;
import io.concord.telemetry.ClusterStatus;
import io.concord.telemetry.OperationEvent;
import io.concord.telemetry.OperationEvent.Kind;
import io.concord.telemetry.OperationEvent.Outcome;
import io.concord.telemetry.OperationListener;
import io.concord.telemetry.Telemetry;
import io.concord.transport.runtime.Failure;
import io.concord.transport.runtime.TransportEnvironment;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The listeners of one connection. */
final class ConnectionTelemetry implements Telemetry, AutoCloseable {
    private static final Duration INTERVAL_MIN = Duration.ofMillis(100);

    private final StatusRequests statuses;
    private final ThreadFactory threads;
    private final TransportEnvironment environment;
    private final List<Consumer<OperationEvent>> listeners = new CopyOnWriteArrayList<>();
    private final Set<ListenerThread> open = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    ConnectionTelemetry(StatusRequests statuses, ThreadFactory threads, TransportEnvironment environment) {
        this.statuses = statuses;
        this.threads = threads;
        this.environment = environment;
    }

    @Override
    public Telemetry.Subscription onOperation(OperationListener listener) {
        Objects.requireNonNull(listener, "listener");
        var thread = start();
        Consumer<OperationEvent> queued = event -> thread.execute(() -> deliver(event, listener, thread));
        listeners.add(queued);
        return () -> {
            listeners.remove(queued);
            stop(thread);
        };
    }

    private static void deliver(OperationEvent event, OperationListener listener, ListenerThread thread) {
        thread.call(() -> listener.onOperation(event));
        long dropped = thread.takeDropped();
        if (dropped > 0) {
            thread.call(() -> {
                thread.warnOnce("an OperationListener is too slow, and misses operations; onDropped counts them", null);
                listener.onDropped(dropped);
            });
        }
    }

    @Override
    public Telemetry.Subscription onCluster(Duration interval, ClusterListener listener) {
        Objects.requireNonNull(listener, "listener");
        if (interval.compareTo(INTERVAL_MIN) < 0) {
            throw new IllegalArgumentException(
                    "the interval is " + interval.toMillis() + " ms; use at least " + INTERVAL_MIN.toMillis() + " ms");
        }
        var thread = start();
        long nanos = TimeUnit.NANOSECONDS.convert(interval);
        thread.execute(new ClusterPoll(
                statuses, listener, thread, next -> environment.timer().after(nanos, next)));
        return () -> stop(thread);
    }

    CompletableFuture<ClusterStatus> status(Duration timeout) {
        var status = new CompletableFuture<ClusterStatus>();
        Consumer<Failure> fail =
                failure -> status.completeExceptionally(environment.exceptions().apply(failure));
        if (closed) {
            fail.accept(Failure.unavailable("the client is closed"));
            return status;
        }
        var late = Failure.unavailable("no endpoint sent the status within " + timeout.toMillis() + " ms");
        var callbacks = environment.callbacks();
        var cancel = environment.timer().after(timeout.toNanos(), () -> callbacks.execute(() -> fail.accept(late)));
        callbacks.execute(() -> {
            statuses.find(fail).ifPresent(status::complete);
            cancel.run();
        });
        return status;
    }

    private ListenerThread start() {
        var thread = new ListenerThread(threads);
        open.add(thread);
        if (closed) {
            stop(thread);
        }
        return thread;
    }

    private void stop(ListenerThread thread) {
        open.remove(thread);
        thread.close();
    }

    /** Returns the stage for the caller of an operation that begins now. */
    CompletableFuture<Reply> observe(PendingOperation pending) {
        if (listeners.isEmpty()) {
            return pending.stage();
        }
        var namespace = Optional.ofNullable(pending.target().namespace()).map(Namespace::name);
        return timed(OperationKinds.of(pending.operation()), namespace, pending::stage);
    }

    CompletableFuture<String> observe(Request request, Function<Request, CompletableFuture<String>> sender) {
        return listeners.isEmpty()
                ? sender.apply(request)
                : timed(OperationKinds.of(request), request.namespace(), () -> sender.apply(request));
    }

    CompletableFuture<Boolean> observeNotice(Namespace cache, CompletableFuture<Boolean> confirmed) {
        return listeners.isEmpty() ? confirmed : timed(Kind.EVICT, Optional.of(cache.name()), () -> confirmed);
    }

    /** The caller gets a second future. On the first one, its own actions could run first, and would count as duration. */
    private <T> CompletableFuture<T> timed(
            @Nullable Kind kind, Optional<String> namespace, Supplier<CompletableFuture<T>> operation) {
        long begin = environment.now();
        var running = operation.get();
        if (kind == null) {
            return running;
        }
        var reported = new CompletableFuture<T>();
        running.whenComplete((result, failure) -> {
            var duration = Duration.ofNanos(environment.now() - begin);
            var event = new OperationEvent(kind, namespace, duration, outcomeOf(failure));
            // A notice that ends with false is repeated as a write, which has its own event.
            if (!Objects.equals(result, false)) {
                listeners.forEach(listener -> listener.accept(event));
            }
            Futures.complete(reported, result, failure);
        });
        reported.whenComplete((result, failure) -> {
            if (reported.isCancelled()) {
                running.cancel(false);
            }
        });
        return reported;
    }

    private Outcome outcomeOf(@Nullable Throwable failure) {
        if (failure == null) {
            return Outcome.SUCCEEDED;
        }
        if (isLike(Failure.unavailable(""), failure)) {
            return Outcome.UNAVAILABLE;
        }
        return isLike(Failure.refused("", ""), failure) ? Outcome.REFUSED : Outcome.INDETERMINATE;
    }

    /** Each client has its own classes of exceptions, which the transport knows only by example. */
    private boolean isLike(Failure example, Throwable failure) {
        return environment.exceptions().apply(example).getClass().isInstance(Failures.cause(failure));
    }

    @Override
    public void close() {
        closed = true;
        listeners.clear();
        open.forEach(this::stop);
    }
}
