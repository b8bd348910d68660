package io.concord.transport;

import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * An exchange that reports its answers to {@link Liveness}, and ends the attempts that an avoided member holds. It discards late
 * replies of a cluster that has been replaced.
 */
final class JudgedExchange implements Exchange {
    private static final Answer AVOIDED = new Answer.NotServed("the member is silent or has no majority", true);
    private static final Answer REPLACED = new Answer.NotServed("another cluster has replaced this one", true);

    private final Exchange exchange;
    private final Liveness liveness;
    private final @Nullable SilenceWatch silence;

    /** @param silence sends the batches through the same exchange; null for a client without caches */
    JudgedExchange(Exchange exchange, Liveness liveness, @Nullable SilenceWatch silence) {
        this.silence = silence;
        this.exchange = exchange;
        this.liveness = liveness;
    }

    @Override
    public ClusterIdentity cluster() {
        return exchange.cluster();
    }

    @Override
    public CompletableFuture<Answer> post(URI endpoint, Optional<String> token, Post post) {
        var sent = silence == null ? exchange.post(endpoint, token, post) : silence.post(endpoint, token, post);
        return sent.thenApply(
                answer -> answer instanceof Answer.Replied && !cluster().accepts(post.generation())
                        ? REPLACED
                        : reported(endpoint, answer));
    }

    @Override
    public CompletableFuture<Answer> send(
            URI endpoint, Optional<String> token, Request request, long timeoutNanos, long heldNanos) {
        var sent = exchange.send(endpoint, token, request, timeoutNanos, heldNanos);
        if (heldNanos == 0) {
            return sent.thenApply(answer -> reported(endpoint, answer));
        }
        // A held answer does not count as served: the member has accepted its token long ago.
        var held = sent.thenApply(answer ->
                answer.isServing() || answer.equals(Answer.NotServed.STILL_HELD) ? answer : reported(endpoint, answer));
        var end = liveness.depend(endpoint, () -> held.complete(AVOIDED));
        return held.whenComplete((answer, failure) -> end.run());
    }

    @Override
    public CompletableFuture<Answer> status(URI endpoint, Optional<String> token, long timeoutNanos) {
        return exchange.status(endpoint, token, timeoutNanos);
    }

    @Override
    public boolean hasConnection(URI endpoint) {
        return exchange.hasConnection(endpoint);
    }

    private Answer reported(URI endpoint, Answer answer) {
        if (answer.isServing()) {
            liveness.served(endpoint);
        } else {
            liveness.doubt(endpoint);
        }
        return answer;
    }
}
