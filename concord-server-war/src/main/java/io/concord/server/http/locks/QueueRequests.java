package io.concord.server.http.locks;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.core.model.CoordinationName;
import io.concord.core.model.Escaped;
import io.concord.core.model.Expiry;
import io.concord.core.model.Value;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Refusal;
import io.concord.core.operation.Reply;
import io.concord.core.protocol.Durations;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.batch.SingleRequest;
import io.concord.server.config.NodeConfig;
import io.concord.server.http.entries.EntryJson;
import io.concord.server.http.entries.ExpiryParameters;
import io.concord.server.http.problems.ContainerProblems;
import io.concord.server.http.problems.ProblemFailure;
import io.concord.server.http.problems.RefusalProblems;
import io.concord.server.http.requests.Query;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.StoreService;
import io.concord.server.service.WriteContext;
import io.concord.server.service.locks.LockName;
import io.concord.server.service.locks.LockQueue;
import io.concord.server.service.locks.LockService;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Acquires, keeps and releases locks as the parameters of a request say. The request came by HTTP or over a standing connection.
 */
public final class QueueRequests {
    /** The parameters of a request that releases a lock. */
    static final Set<String> RELEASE = Set.of(QueryParameters.TIMEOUT, QueryParameters.TOKEN);

    private static final Set<String> ACQUIRE = Set.of(
            QueryParameters.TIMEOUT,
            QueryParameters.TOKEN,
            QueryParameters.TTL,
            QueryParameters.LEASE,
            QueryParameters.WAIT);

    private static final Duration TTL = Duration.ofSeconds(30);

    /**
     * Longest wait of a caller that keeps its place with a lease. Without one, the time to live of the entry includes the wait.
     */
    private static final Duration LEASED_WAIT_MAX = Duration.ofDays(1);

    private final LockService locks;
    private final NodeConfig config;
    private final QueueJson json;

    public QueueRequests(StoreService store, LockService locks, NodeConfig config) {
        this.locks = locks;
        this.config = config;
        this.json = new QueueJson(new EntryJson(store, Optional.empty()));
    }

    /**
     * The answer to a request that acquires or keeps a lock.
     *
     * @param held describes the lock in JSON, unless the store has refused the request
     */
    record Answer(Reply reply, String held) {}

    QueueJson json() {
        return json;
    }

    /** Returns the parameters of a request that acquires or keeps this kind of lock. */
    static Set<String> parameters(LockName.Kind kind) {
        var all = new HashSet<>(ACQUIRE);
        all.addAll(ownParameters(kind));
        return all;
    }

    private static Set<String> ownParameters(LockName.Kind kind) {
        return switch (kind) {
            case LOCK -> Set.of(QueryParameters.SHARED);
            case SEMAPHORE -> Set.of(QueryParameters.PERMITS);
            case ELECTION -> Set.of();
        };
    }

    /** Returns the value of the entry with which a caller asks for a lock or a semaphore. */
    static Value value(LockName name, Query query) {
        return name.kind() == LockName.Kind.SEMAPHORE
                ? LockQueue.permits(query.count(QueryParameters.PERMITS, 1, LockQueue.PERMITS_MAX))
                : LockQueue.sharing(query.flag(QueryParameters.SHARED));
    }

    /**
     * Acquires the lock, or keeps it if the caller gives its token. Fails if another caller holds the lock.
     *
     * @param value of the entry with which the caller asks for the lock
     * @param identity whose limits apply
     */
    CompletionStage<Answer> acquire(
            LockName name, Query query, WriteContext write, Supplier<Value> value, Object identity) {
        var ttl = query.single(QueryParameters.TTL)
                .map(given -> Duration.ofMillis(ExpiryParameters.ttlMillis(QueryParameters.TTL, given)))
                .orElse(TTL);
        if (query.single(QueryParameters.TOKEN).isPresent()) {
            query.refuse(QueryParameters.LEASE, QueryParameters.WAIT);
            query.refuse(ownParameters(name.kind()).toArray(String[]::new));
            long token = token(query);
            return locks.keep(write, name, token, ttl)
                    .thenApply(reply -> new Answer(reply, held(name, token, Optional.empty(), ttl)));
        }
        var lease = query.single(QueryParameters.LEASE).map(ExpiryParameters::leaseId);
        var wait = waitOf(query, lease.isPresent() ? LEASED_WAIT_MAX : config.requestTimeoutMax());
        if (lease.isPresent()) {
            query.refuse(QueryParameters.TTL);
        }
        var expiry = lease.map(Expiry::withLease)
                .orElseGet(() -> Expiry.after(ttl.plus(wait).toMillis()));
        var claim = new LockService.Claim(name, value.get(), expiry, wait, identity);
        return locks.acquire(write, claim).thenApply(claimed -> {
            claimed.heldBy().ifPresent(holder -> {
                throw new ProblemFailure(json.heldBy(name, holder));
            });
            long token = claimed.reply().outcome().revision();
            return new Answer(claimed.reply(), held(name, token, lease, ttl));
        });
    }

    private static String held(LockName name, long token, Optional<Long> lease, Duration ttl) {
        var held = JSON.createObjectBuilder().add("token", token).add("fence", name.fence(token));
        lease.ifPresentOrElse(id -> held.add("lease", id), () -> held.add("ttl", ttl.toString()));
        return held.build().toString();
    }

    CompletionStage<Reply> release(LockName name, Query query, WriteContext write) {
        return locks.release(write, name, token(query));
    }

    /** Returns the name of the operation in the metrics, which is that of the resource's method. */
    public static String operation(SingleRequest request) {
        return request.method().equals("DELETE") ? "release" : "acquire";
    }

    /**
     * Carries out a request that came over a standing connection. Does not block.
     *
     * @param identity whose limits apply
     * @return completes with the answer in JSON, as {@link SingleRequest} describes it
     */
    public CompletionStage<String> answer(SingleRequest request, WriteContext write, Object identity) {
        var name = nameIn(request.path());
        switch (request.method()) {
            case "POST" -> {
                var query = Query.parse(request.query(), parameters(name.kind()));
                return acquire(name, query, write, () -> value(name, query), identity)
                        .thenApply(answer -> {
                            requireAccepted(answer.reply().outcome(), name);
                            return answer.held();
                        });
            }
            case "DELETE" -> {
                return release(name, Query.parse(request.query(), RELEASE), write)
                        .thenApply(reply -> {
                            requireAccepted(reply.outcome(), name);
                            return ((DataOutcome.Deleted) reply.outcome()).existed() ? "1" : "0";
                        });
            }
            default -> throw ContainerProblems.asFailure(ErrorCode.METHOD_NOT_ALLOWED);
        }
    }

    /** Returns the lock or the semaphore with this path. */
    private static LockName nameIn(String path) {
        if (!SingleRequest.isSupported(path)) {
            throw ContainerProblems.asFailure(ErrorCode.NOT_FOUND);
        }
        var parts = path.split("/", 4);
        if (!CoordinationName.isEncoded(parts[3])) {
            throw RequestFailure.invalid("'" + Escaped.beginning(parts[3])
                    + "' is not the name of a lock in the form for keys, such as nightly or orders~2F42");
        }
        return new LockName(parts[2].equals("locks") ? LockName.Kind.LOCK : LockName.Kind.SEMAPHORE, parts[3]);
    }

    private static void requireAccepted(Outcome outcome, LockName name) {
        if (outcome instanceof Refusal refused) {
            throw new ProblemFailure(RefusalProblems.of(refused, name.toString()));
        }
    }

    private static long token(Query query) {
        long token = query.number(QueryParameters.TOKEN, 0);
        if (token < 1) {
            throw RequestFailure.invalid(
                    "query parameter '" + QueryParameters.TOKEN + "' must be the token of a lock, a number from 1");
        }
        return token;
    }

    private static Duration waitOf(Query query, Duration max) {
        var text = query.single(QueryParameters.WAIT).orElse("0s");
        return Durations.parse(text)
                .filter(wait -> !wait.isNegative() && wait.compareTo(max) <= 0)
                .orElseThrow(() -> RequestFailure.invalid("query parameter '" + QueryParameters.WAIT + "' is '"
                        + Escaped.text(text) + "'; " + Durations.EXAMPLES + ", at most " + max
                        + ". To wait up to a day, use a lease"));
    }
}
