package io.concord.transport;

import io.concord.core.operation.Outcome;
import io.concord.core.protocol.batch.BatchCodec;
import io.concord.core.protocol.batch.BatchRequest;
import io.concord.transport.runtime.Failure;
import io.concord.transport.runtime.TransportEnvironment;
import io.concord.transport.token.TokenSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests that keep loans and subscriptions. Writers wait for them, so each travels alone, beside the batches. After a failure they try
 * the next endpoint, and the batches follow once that endpoint has served. Thread-safe.
 */
final class UnbatchedRequests {
    /** Leaves time for a renewal at a second endpoint within the holder's term. */
    static final long HOLD_NANOS = TimeUnit.MILLISECONDS.toNanos(700);

    static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(4);

    private final Dispatcher dispatcher;
    private final TokenSource tokens;
    private final Exchange exchange;
    private final TransportEnvironment environment;
    private volatile @Nullable Detour detour;

    /** @param sinceNanos the time of the first failure in a row */
    private record Detour(Endpoint endpoint, long sinceNanos) {}

    UnbatchedRequests(Dispatcher dispatcher, TokenSource tokens, Exchange exchange, TransportEnvironment environment) {
        this.dispatcher = dispatcher;
        this.tokens = tokens;
        this.exchange = exchange;
        this.environment = environment;
    }

    /** @param patienceNanos when to give up. The request itself has more time, because its timeout would end the standing connection */
    CompletionStage<Outcome> send(PendingOperation pending, long patienceNanos) {
        var endpoint = endpoint();
        var post = new Exchange.Post(
                BatchCodec.encode(new BatchRequest(List.of(pending.operation()), true)),
                TIMEOUT_NANOS,
                AnswerLimit.bytesOf(List.of(pending)),
                exchange.cluster().current());
        var outcome = tokens.current()
                .thenCompose(
                        token -> exchange.post(endpoint.uri(), token, post).thenApply(answer -> outcome(answer, token)))
                .toCompletableFuture();
        var cancel = environment
                .timer()
                .after(
                        Math.max(patienceNanos, patienceInOutage()),
                        () -> outcome.completeExceptionally(new TimeoutException()));
        return outcome.whenComplete((answered, failure) -> {
            cancel.run();
            ended(endpoint, failure == null);
        });
    }

    /** A member that resumes has a backlog. If all clients gave up early and asked again, it would answer only abandoned requests. */
    private long patienceInOutage() {
        var taken = detour;
        return taken != null && environment.now() - taken.sinceNanos() > TIMEOUT_NANOS ? 2 * HOLD_NANOS : 0;
    }

    /** These requests are retried most often, so they are the first to find the cluster again. */
    private void ended(Endpoint endpoint, boolean isServed) {
        var taken = detour;
        if (isServed && taken != null && endpoint == taken.endpoint()) {
            dispatcher.servesAgain(endpoint);
            dispatcher.prefer(endpoint);
            detour = null;
        } else if (!isServed && endpoint == endpoint()) {
            detour = new Detour(
                    dispatcher.failover().usable(endpoint).orElse(endpoint),
                    taken == null ? environment.now() : taken.sinceNanos());
        }
    }

    private Endpoint endpoint() {
        var taken = detour;
        return taken != null ? taken.endpoint() : dispatcher.current();
    }

    private Outcome outcome(Answer answer, Optional<String> token) {
        if (answer instanceof Answer.Replied replied && answer.isServing()) {
            return replied.response().replies().get(0).outcome();
        }
        if (answer.refusesToken()) {
            tokens.renew(token);
        }
        throw environment.exceptions().apply(Failure.unavailable("the cluster did not serve the request"));
    }
}
