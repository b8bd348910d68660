package io.concord.transport;

import io.concord.transport.token.TokenSource;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Asks single endpoints for their status, without retries. The answers do not change where operations go. */
record StatusRequests(List<Endpoint> all, Supplier<Endpoint> current, TokenSource tokens, Exchange exchange) {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Returns all endpoints, beginning with the one that gets the operations. */
    List<URI> endpoints() {
        return Stream.concat(Stream.of(current.get()), all.stream())
                .map(Endpoint::uri)
                .distinct()
                .toList();
    }

    /** Never fails. */
    CompletableFuture<Answer> ask(URI endpoint) {
        return tokens.current()
                .thenCompose(token -> exchange.status(endpoint, token, TIMEOUT_NANOS))
                .exceptionally(Reasons::notSent);
    }

    /** Like {@link #ask}, but waits, and asks once more if a refused token can be renewed. */
    Answer await(URI endpoint) {
        var token = tokens.current().exceptionally(none -> Optional.empty());
        var answer = ask(endpoint).join();
        return answer.refusesToken() && tokens.renew(token.join())
                ? ask(endpoint).join()
                : answer;
    }
}
