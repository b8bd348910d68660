package io.concord.transport;

import io.concord.core.protocol.client.LocalRefusals;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests of a connection that are not batches. They go to the same endpoint as the batches, and to another one if it
 * fails.
 */
final class Requests implements AutoCloseable {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Dispatcher dispatcher;
    private final TokenSource tokens;
    private final Exchange exchange;
    private final TransportEnvironment environment;
    private final long timeoutNanos;
    private final Set<Sending> open = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /** @param timeoutNanos how long a request takes at most, without the time for which the server may hold its answer back */
    Requests(
            Dispatcher dispatcher,
            TokenSource tokens,
            Exchange exchange,
            TransportEnvironment environment,
            long timeoutNanos) {
        this.dispatcher = dispatcher;
        this.tokens = tokens;
        this.exchange = exchange;
        this.environment = environment;
        this.timeoutNanos = timeoutNanos;
    }

    /** Completes with the JSON of {@link Answer.Responded}, or fails with the client's exception. */
    CompletableFuture<String> send(Request request) {
        var sending = new Sending(request);
        open.add(sending);
        if (closed) {
            sending.end("the connection is closed");
        }
        sending.attempt();
        return sending.answer;
    }

    @Override
    public void close() {
        closed = true;
        open.forEach(sending -> sending.end("the connection was closed"));
    }

    /** A request through all attempts, which follow one another. */
    private final class Sending {
        private final Request request;
        private final CompletableFuture<String> answer = new CompletableFuture<>();
        private final long submittedNanos = now();
        private final long wholeNanos;

        // Guarded by this.
        private int attempts;
        private final LocalRefusals refusals = new LocalRefusals();
        private boolean tokenRenewed;
        private boolean underWay;
        private boolean isIndeterminate;
        private @Nullable Endpoint failed;

        Sending(Request request) {
            this.request = request;
            this.wholeNanos = timeoutNanos + request.held().toNanos();
            var alarm = environment
                    .timer()
                    .after(
                            wholeNanos,
                            () -> environment
                                    .callbacks()
                                    .execute(() -> end("the timeout of " + TimeUnit.NANOSECONDS.toMillis(wholeNanos)
                                            + " ms has expired")));
            answer.whenComplete((response, failure) -> {
                open.remove(this);
                alarm.run();
            });
        }

        void attempt() {
            if (answer.isDone()) {
                return;
            }
            var endpoint = dispatcher.usable(failed());
            if (endpoint.isEmpty()) {
                later(PAUSE_NANOS);
                return;
            }
            Request sent;
            synchronized (this) {
                sent = attempts == 0 ? request : request.after(Duration.ofNanos(now() - submittedNanos));
                attempts++;
                underWay = request.isWrite();
            }
            long left = submittedNanos + wholeNanos - now();
            long held = Math.max(left - timeoutNanos, 0);
            tokens.current()
                    .thenCompose(token -> exchange.send(
                                    endpoint.get().uri(), token, sent, Batch.attemptNanos(left - held), held)
                            .thenAccept(given -> answered(endpoint.get(), token, given)))
                    .exceptionally(failure -> {
                        answered(endpoint.get(), Optional.empty(), new Answer.NotServed(Reasons.of(failure), false));
                        return null;
                    });
        }

        private synchronized @Nullable Endpoint failed() {
            return failed;
        }

        private void answered(Endpoint endpoint, Optional<String> token, Answer given) {
            if (given.equals(Answer.NotServed.STILL_HELD)) {
                synchronized (this) {
                    isIndeterminate |= request.isWrite();
                    failed = null;
                }
                attempt();
                return;
            }
            var renewed = given.refusesToken() && tokens.renew(token);
            int attempt;
            synchronized (this) {
                attempt = attempts;
                underWay = false;
                failed = given instanceof Answer.NotServed ? endpoint : null;
                isIndeterminate |=
                        given instanceof Answer.NotServed notServed && notServed.maybeCarriedOut() && request.isWrite();
            }
            long pauseNanos = dispatcher.answered(endpoint, given, attempt);
            if (given instanceof Answer.Responded responded) {
                environment.callbacks().execute(() -> answer.complete(responded.json()));
            } else if (given instanceof Answer.Refused refused
                    && !(refused.isLocal() && mayTryAgain(endpoint.uri(), renewed))) {
                refuse(refused.code(), refused.detail());
            } else if (pauseNanos > 0) {
                later(pauseNanos);
            } else {
                attempt();
            }
        }

        /** Returns whether another token or another endpoint may be accepted. */
        private synchronized boolean mayTryAgain(URI endpoint, boolean renewed) {
            if (renewed && !tokenRenewed) {
                tokenRenewed = true;
                return true;
            }
            refusals.add(endpoint);
            return !dispatcher.areFinal(refusals);
        }

        private void refuse(String code, String detail) {
            boolean maybeCarriedOut;
            synchronized (this) {
                maybeCarriedOut = isIndeterminate;
            }
            var failure = Verdicts.refused(request.subject(), maybeCarriedOut, code, detail);
            // The current thread may read a standing connection, so the caller's code must not hold it.
            environment.callbacks().execute(() -> fail(failure));
        }

        /** Ends the request without an answer. */
        void end(String why) {
            boolean maybeCarriedOut;
            synchronized (this) {
                maybeCarriedOut = isIndeterminate || underWay;
            }
            fail(dispatcher.unanswered(request.subject(), maybeCarriedOut, submittedNanos, why));
        }

        private void fail(Failure failure) {
            answer.completeExceptionally(environment.exceptions().apply(failure));
        }

        private void later(long nanos) {
            environment.timer().after(nanos, () -> environment.callbacks().execute(this::attempt));
        }
    }

    private long now() {
        return environment.nanoTime().getAsLong();
    }
}
