package io.concord.transport;

import io.concord.core.model.Escaped;
import io.concord.core.protocol.client.Json;
import io.concord.transport.runtime.TransportEnvironment;
import io.concord.transport.token.TokenSource;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Finds the leader's endpoint. Every node serves every request, but the leader saves a hop between nodes. While operations are
 * submitted, asks the current endpoint for the cluster's status, at most every five seconds. Asks the others only if the leader
 * is at none of the endpoints known so far. A search also starts the {@link SplitCheck}.
 */
final class LeaderSearch {
    static final long EACH_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long KNOWN_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final System.Logger LOG = System.getLogger(LeaderSearch.class.getName());

    private final List<Endpoint> endpoints;
    private final Dispatcher dispatcher;
    private final TokenSource tokens;
    private final Exchange exchange;
    private final TransportEnvironment environment;
    private final Map<String, Endpoint> byNode = new ConcurrentHashMap<>();
    private final AtomicLong nextNanos;
    private final SplitCheck splitCheck;
    private volatile long term;
    private volatile @Nullable Found found;

    /** @param endpoint the leader's endpoint; the current endpoint if the leader's is unknown */
    private record Found(long term, Endpoint endpoint, long atNanos) {}

    LeaderSearch(
            List<Endpoint> endpoints,
            Dispatcher dispatcher,
            TokenSource tokens,
            Exchange exchange,
            TransportEnvironment environment) {
        this.endpoints = endpoints;
        this.dispatcher = dispatcher;
        this.tokens = tokens;
        this.exchange = exchange;
        this.environment = environment;
        this.nextNanos = new AtomicLong(environment.now());
        this.splitCheck =
                new SplitCheck(new StatusRequests(endpoints, dispatcher::current, tokens, exchange), nextNanos.get());
    }

    /** Starts a search if one is due. To be called with every operation; mostly just reads a clock. */
    void onOperation() {
        long now = environment.now();
        long next = nextNanos.get();
        if (endpoints.size() > 1 && now - next >= 0 && nextNanos.compareAndSet(next, now + EACH_NANOS)) {
            environment.worker().execute(this::search);
        }
    }

    /** Like {@link #onOperation}, for a subscriber. It learns of each new leader by its term, so it need not keep asking. */
    void onPoll(long seenTerm) {
        term = seenTerm;
        var last = found;
        if (last == null
                || last.term() != seenTerm
                || last.endpoint() != dispatcher.current()
                || environment.now() - last.atNanos() >= KNOWN_NANOS) {
            onOperation();
        }
    }

    private void search() {
        splitCheck.runIfDue(environment.now());
        long askedTerm = term;
        var current = dispatcher.current();
        ask(current).thenAccept(leader -> {
            if (leader.isPresent() && !byNode.containsKey(leader.get())) {
                CompletableFuture.allOf(endpoints.stream()
                                .filter(endpoint -> endpoint != current)
                                .map(this::ask)
                                .toArray(CompletableFuture<?>[]::new))
                        .thenRun(() -> prefer(current, leader.get(), askedTerm));
            } else {
                leader.ifPresent(id -> prefer(current, id, askedTerm));
            }
        });
    }

    /** Asks an endpoint for its status, and stores which node it is. Returns the leader's id as that node sees it. */
    private CompletableFuture<Optional<String>> ask(Endpoint endpoint) {
        return tokens.current()
                .thenCompose(token -> exchange.status(endpoint.uri(), token, TIMEOUT_NANOS))
                .thenApply(answer -> {
                    if (!(answer instanceof Answer.Responded status)) {
                        return Optional.<String>empty();
                    }
                    var names = Json.strings(status.json());
                    Optional.ofNullable(names.get("node")).ifPresent(node -> byNode.put(node, endpoint));
                    return Optional.ofNullable(names.get("leader"));
                })
                .exceptionally(noToken -> Optional.empty());
    }

    private void prefer(Endpoint current, String leader, long askedTerm) {
        var endpoint = byNode.get(leader);
        found = new Found(askedTerm, endpoint == null ? current : endpoint, environment.now());
        if (endpoint != null && endpoint != current) {
            LOG.log(
                    Level.DEBUG,
                    () -> "requests go to " + endpoint.uri() + ", where leader " + Escaped.text(leader) + " is");
            dispatcher.prefer(endpoint);
        }
    }
}
