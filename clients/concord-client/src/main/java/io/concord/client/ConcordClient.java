package io.concord.client;

import io.concord.core.format.FormatException;
import io.concord.core.model.Namespace;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Reply;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.spi.EmbeddedLink;
import io.concord.transport.HttpStoreConnection;
import io.concord.transport.Request;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A client with its connection, and with the leases, watches and registrations that it keeps alive. */
final class ConcordClient implements Concord, EmbeddedLink.Client {
    private final HttpStoreConnection connection;
    private final Duration timeout;
    private final Registrations registrations;
    private final Coordinator coordinator;
    private final Entries<String> entries;
    private final QueuedLocks locks;
    private final FoundServices services;

    ConcordClient(HttpStoreConnection connection, Duration timeout) {
        this.connection = connection;
        this.timeout = timeout;
        this.registrations = new Registrations(timeout);
        this.coordinator = new Coordinator(new ConnectedHost(this), timeout, EnumSet.allOf(Safeguard.class));
        this.entries = new StoredEntries<>(this, Namespace.DEFAULT, Codec.TEXT);
        this.locks = QueuedLocks.of(this);
        this.services = new FoundServices(this);
    }

    @Override
    public Entries<String> entries() {
        return entries;
    }

    @Override
    public Entries<String> namespace(String name) {
        return new StoredEntries<>(this, new Namespace(name), Codec.TEXT);
    }

    @Override
    public CompletableFuture<Boolean> createNamespaceAsync(String name) {
        return write(new DataOperation.CreateNamespace(new Namespace(name), Optional.empty(), false))
                .thenApply(outcome -> ((DataOutcome.NamespaceReady) outcome).created());
    }

    @Override
    public CompletableFuture<Boolean> deleteNamespaceAsync(String name) {
        return write(new DataOperation.DestroyNamespace(new Namespace(name)))
                .thenApply(outcome -> ((DataOutcome.NamespaceDestroyed) outcome).existed());
    }

    @Override
    public Leases leases() {
        return ttl -> KeptLease.grantToCaller(coordinator, ttl);
    }

    @Override
    public Locks locks() {
        return locks;
    }

    @Override
    public Semaphores semaphores() {
        return new QueuedSemaphores(locks);
    }

    @Override
    public Elections elections() {
        return new HeldElections(this, locks);
    }

    @Override
    public Services services() {
        return services;
    }

    @Override
    public Registration onConnectionState(Consumer<ConnectionState> listener) {
        Objects.requireNonNull(listener, "listener");
        var remove = connection.onState(state -> listener.accept(ConnectionState.of(state)));
        return registrations.add(() -> {
            remove.run();
            return CompletableFuture.completedFuture(null);
        });
    }

    @Override
    public void close() {
        var stopped = coordinator.endTerms();
        registrations.close();
        if (!coordinator.isInTerm()) {
            Waiting.quietly(stopped, timeout);
        }
        if (stopped.isDone()) {
            disconnect();
        } else {
            // The lease must outlast the leader's work.
            stopped.whenCompleteAsync((done, failure) -> disconnect(), connection.callbacks());
        }
    }

    private void disconnect() {
        Waiting.quietly(coordinator.endLeases(), timeout);
        connection.close();
    }

    @Override
    public CompletableFuture<?> checkLeases(boolean mayAsk) {
        return CompletableFuture.allOf(
                coordinator.check(mayAsk), mayAsk ? services.renewAll() : CompletableFuture.completedFuture(null));
    }

    Coordinator coordinator() {
        return coordinator;
    }

    HttpStoreConnection connection() {
        return connection;
    }

    /** Returns the time limit of an operation. */
    Duration timeout() {
        return timeout;
    }

    /** Returns the activities that end with this client. They end before its leases. */
    Registrations registrations() {
        return registrations;
    }

    CompletableFuture<Outcome> write(DataOperation.Change change) {
        return connection.write(change).thenApply(Reply::outcome).toCompletableFuture();
    }

    CompletableFuture<Outcome> read(BatchOperation.Read read) {
        return connection.read(read).thenApply(Reply::outcome).toCompletableFuture();
    }

    /** Sends a request whose answer is JSON. */
    CompletableFuture<Json> ask(Request request) {
        return connection.send(request).thenApply(answer -> {
            try {
                return Json.parse(answer);
            } catch (FormatException e) {
                throw new IndeterminateException(request.subject() + ": " + e.getMessage(), e);
            }
        });
    }

    /** Completes a future on a thread that the application's code may block. */
    void complete(CompletableFuture<Void> future) {
        connection.callbacks().execute(() -> future.complete(null));
    }

    /** Runs a task later, on a thread that it may block. */
    void later(Duration pause, Runnable task) {
        connection.timer().after(pause.toNanos(), () -> connection.callbacks().execute(task));
    }

    /**
     * Registers an activity that continues until it is closed.
     *
     * @param end as in {@link Registrations#add}
     * @param beginning completes when the activity has begun
     * @param obstacle returns why it has not begun yet, if that is known
     * @return completes at the same time; after the timeout, ends the activity and fails
     */
    CompletableFuture<Registration> begin(
            Supplier<CompletableFuture<?>> end,
            CompletableFuture<?> beginning,
            String what,
            Supplier<Optional<String>> obstacle) {
        var registration = registrations.add(() -> {
            beginning.completeExceptionally(closed());
            return end.get();
        });
        later(
                timeout,
                () -> beginning.completeExceptionally(new UnavailableException(
                        what + " did not begin within " + timeout.toMillis() + " ms"
                                + obstacle.get()
                                        .map(reason -> "; the last failure was at " + reason)
                                        .orElse(""),
                        null)));
        var begun = new CompletableFuture<Registration>();
        beginning.whenComplete((ready, failure) -> {
            if (failure == null) {
                begun.complete(registration);
            } else {
                begun.completeExceptionally(Waiting.causeOf(failure));
            }
        });
        begun.whenComplete((given, failure) -> {
            if (failure != null) {
                registration.end();
            }
        });
        return begun;
    }

    static UnavailableException closed() {
        return new UnavailableException("the client is closed", null);
    }
}
