package io.concord.transport;

import io.concord.core.model.Limits;
import io.concord.core.protocol.Headers;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.core.protocol.batch.BatchCodec;
import io.concord.core.protocol.client.EndpointAddress;
import io.concord.core.protocol.client.TransportFailure;
import io.concord.settings.TransportSettings;
import io.concord.spi.Futures;
import io.concord.transport.http.BoundedBody;
import io.concord.transport.http.HostNames;
import io.concord.transport.http.HttpClientExecutor;
import io.concord.transport.http.HttpClients;
import io.concord.transport.runtime.ClientThreads;
import io.concord.transport.runtime.Timer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests with the JDK's HTTP client. Uses HTTP/1.1, because the client's HTTP/2 fails requests on GOAWAY and on limits of
 * streams. Follows no redirects, so that the token reaches only the endpoints.
 */
final class HttpExchange implements Exchange, AutoCloseable {
    /** Extra time to wait for the server's answer after the server's own timeout. */
    static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** Maximum size of an answer other than a batch: a page of entries in JSON. */
    static final long ANSWER_BYTES_MAX = 4L * Limits.VALUE_BYTES_CEILING;

    /**
     * Longest time for which one HTTP request is held. Its connection carries nothing meanwhile, so the client cannot tell whether
     * it is dead.
     */
    private static final long HELD_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    private final ClusterIdentity cluster = new ClusterIdentity();
    private final Timer timer;
    private final Executor aside;
    private final Executor httpThreads;
    private final HostNames names;
    private final Map<Object, Runnable> underWay = new ConcurrentHashMap<>();
    private final Set<String> answering = ConcurrentHashMap.newKeySet();
    private final HttpClient.Builder clients;
    private volatile HttpClientExecutor end;
    private volatile boolean isSuspended;
    private volatile @Nullable HttpClient client;

    HttpExchange(TransportSettings settings, Optional<SSLContext> tls, HostNames names, ClientThreads threads) {
        this.timer = threads.timer();
        this.aside = threads.callbacks();
        this.names = names;
        this.httpThreads = threads.http();
        this.end = new HttpClientExecutor(httpThreads);
        this.clients = HttpClients.builder(settings.connectTimeout(), tls).proxy(names.proxies());
        this.client = clients.executor(end).build();
    }

    @Override
    public ClusterIdentity cluster() {
        return cluster;
    }

    @Override
    public CompletableFuture<Answer> post(URI endpoint, Optional<String> token, Post post) {
        return postWith(client, endpoint, token, post);
    }

    /** Like {@link #post}. It needs a client of its own, because no request can bypass the JDK's pool of connections. */
    CompletableFuture<Answer> postOnNewConnection(URI endpoint, Optional<String> token, Post post) {
        var ownEnd = new HttpClientExecutor(httpThreads);
        HttpClient own;
        synchronized (this) {
            own = client == null ? null : clients.executor(ownEnd).build();
        }
        return postWith(own, endpoint, token, post).whenComplete((answer, never) -> {
            if (own != null && isSuspended) {
                ownEnd.awaitEndOf(own);
            } else if (own != null) {
                ownEnd.of(own);
            }
        });
    }

    private CompletableFuture<Answer> postWith(
            @Nullable HttpClient http, URI endpoint, Optional<String> token, Post post) {
        var request = request(endpoint, Routes.BATCH + "?" + timeout(post.timeoutMillis()), token)
                .header("Content-Type", BatchCodec.MEDIA_TYPE)
                .POST(HttpRequest.BodyPublishers.ofByteArray(post.body()));
        return answer(
                sendTo(http, post.generation(), request, post.timeoutNanos() + GRACE_NANOS, post.answerBytesMax()),
                AnswerReader::read,
                endpoint);
    }

    @Override
    public CompletableFuture<Answer> send(
            URI endpoint, Optional<String> token, Request request, long timeoutNanos, long heldNanos) {
        var timeout = Math.max(1, TimeUnit.NANOSECONDS.toMillis(timeoutNanos)) + "ms";
        var builder = request(endpoint, request.with(QueryParameters.TIMEOUT, timeout), token);
        var sent = sendTo(client, cluster.current(), builder, timeoutNanos + heldNanos + GRACE_NANOS, ANSWER_BYTES_MAX);
        var answer = answer(sent, AnswerReader::readOther, endpoint);
        if (heldNanos > HELD_NANOS_MAX) {
            var limit = timer.after(
                    HELD_NANOS_MAX,
                    () -> aside.execute(() -> {
                        answer.complete(Answer.NotServed.STILL_HELD);
                        sent.cancel(true);
                    }));
            sent.whenComplete((response, failure) -> limit.run());
        }
        return answer;
    }

    private static String timeout(long millis) {
        return QueryParameters.TIMEOUT + "=" + millis + "ms";
    }

    private CompletableFuture<Answer> answer(
            CompletableFuture<HttpResponse<byte[]>> sent, Function<HttpResponse<byte[]>, Answer> reader, URI endpoint) {
        return sent.handle((response, failure) -> {
                    if (failure != null) {
                        return notServed(failure, endpoint);
                    }
                    answering.add(endpoint.getAuthority());
                    return CompletableFuture.completedFuture(reader.apply(response));
                })
                .thenCompose(answer -> answer);
    }

    /** If the connection to an endpoint breaks before its first answer, finds out on another thread whether it requires TLS. */
    private CompletableFuture<Answer> notServed(Throwable failure, URI endpoint) {
        if (end.hasLostSelector()) {
            reconnect(() -> {});
        }
        var kind = TransportFailure.of(failure);
        return kind != TransportFailure.BROKEN || isSuspended || answering.contains(endpoint.getAuthority())
                ? CompletableFuture.completedFuture(Reasons.notServed(kind, failure, endpoint))
                : CompletableFuture.supplyAsync(
                        () -> Reasons.notServed(TransportFailure.of(failure, endpoint), failure, endpoint), aside);
    }

    @Override
    public CompletableFuture<Answer> status(URI endpoint, Optional<String> token, long timeoutNanos) {
        var request = request(endpoint, Routes.CLUSTER_STATUS, token).GET().build();
        return answer(
                send(client, request, timeoutNanos, BoundedBody.PROBLEM_BYTES_MAX), AnswerReader::readOther, endpoint);
    }

    /** Returns the HTTP client, for requests that stay open, such as watches; null while suspended, and after {@link #close}. */
    @Nullable HttpClient client() {
        return client;
    }

    /** Creates a request that carries the token. */
    static HttpRequest.Builder request(URI endpoint, String pathAndQuery, Optional<String> token) {
        var request = HttpRequest.newBuilder(EndpointAddress.resolve(endpoint, pathAndQuery));
        token.ifPresent(given -> request.header("Authorization", "Bearer " + given));
        return request;
    }

    static HttpRequest.Builder request(URI endpoint, Request request, Optional<String> token) {
        var builder = request(endpoint, request.target(), token);
        request.headers().forEach(builder::header);
        return request.isWrite()
                ? builder.method(request.method(), HttpRequest.BodyPublishers.ofByteArray(request.body()))
                : builder;
    }

    /** Fails the requests in flight and closes all connections. Does not wait for that. */
    @Override
    public void close() {
        HttpClient ended;
        synchronized (this) {
            ended = client;
            client = null;
            isSuspended = false;
        }
        underWay.values().forEach(Runnable::run);
        if (ended != null) {
            end.of(ended);
        }
    }

    /**
     * Like {@link #close}, but waits, and lasts only until {@link #resume}.
     *
     * @param endOthers ends the streams and standing connections, once no new ones can open
     */
    void suspend(Runnable endOthers) {
        HttpClient ended;
        synchronized (this) {
            ended = client;
            if (ended == null) {
                return;
            }
            isSuspended = true;
            client = null;
        }
        endOthers.run();
        underWay.values().forEach(Runnable::run);
        end.awaitEndOf(ended);
    }

    /**
     * Fails the requests in flight, and lets later ones use new connections.
     *
     * @param endOthers ends the streams and standing connections
     */
    void reconnect(Runnable endOthers) {
        HttpClient ended;
        HttpClientExecutor oldEnd;
        synchronized (this) {
            ended = client;
            if (ended == null) {
                return;
            }
            var newEnd = new HttpClientExecutor(httpThreads);
            client = clients.executor(newEnd).build();
            oldEnd = end;
            end = newEnd;
        }
        var stuck = List.copyOf(underWay.values());
        endOthers.run();
        stuck.forEach(Runnable::run);
        oldEnd.of(ended);
    }

    synchronized void resume() {
        if (isSuspended) {
            end = new HttpClientExecutor(httpThreads);
            client = clients.executor(end).build();
            isSuspended = false;
        }
    }

    boolean isSuspended() {
        return isSuspended;
    }

    /** Sends a request that only one cluster may carry out. Cancelling the result ends the request. */
    private CompletableFuture<HttpResponse<byte[]>> sendTo(
            @Nullable HttpClient http,
            Generation generation,
            HttpRequest.Builder request,
            long timeoutNanos,
            long answerBytesMax) {
        var sent = send(
                http, request.header(Headers.CLUSTER, generation.clusterId()).build(), timeoutNanos, answerBytesMax);
        var answered = sent.thenApply(response -> {
            cluster.learn(generation, response.headers());
            return response;
        });
        answered.whenComplete((response, failure) -> sent.cancel(true));
        return answered;
    }

    private CompletableFuture<HttpResponse<byte[]>> send(
            @Nullable HttpClient http, HttpRequest request, long timeoutNanos, long answerBytesMax) {
        var before = client;
        if (http == null || before == null) {
            return CompletableFuture.failedFuture(new IllegalArgumentException(
                    isSuspended ? "the application is stopped" : "the connection is closed"));
        }
        var known = lookUp(request);
        // A separate future, so that the timeout holds even if the JDK's client takes long to give up a request.
        var answered = begin(known, http, request, BoundedBody.handler(answerBytesMax));
        var underWayKey = new Object();
        underWay.put(underWayKey, () -> giveUp(known, answered));
        var timeout = timer.after(timeoutNanos, () -> aside.execute(() -> giveUp(known, answered)));
        answered.whenComplete((response, failure) -> {
            timeout.run();
            underWay.remove(underWayKey);
        });
        if (!before.equals(client)) {
            giveUp(known, answered);
        }
        return answered;
    }

    /** Completes when the address that a request goes to is known. */
    CompletableFuture<Void> lookUp(HttpRequest request) {
        return names.lookUp(request.uri());
    }

    /**
     * Sends a request as soon as its address is known.
     *
     * @param known from {@link #lookUp}; if it fails first, the request is never sent
     * @return completing it early ends the request
     */
    static <T> CompletableFuture<HttpResponse<T>> begin(
            CompletableFuture<Void> known, HttpClient http, HttpRequest request, HttpResponse.BodyHandler<T> handler) {
        var answered = new CompletableFuture<HttpResponse<T>>();
        known.thenCompose(address -> {
                    var sent = http.sendAsync(request, handler);
                    answered.whenComplete((response, failure) -> sent.cancel(true));
                    return sent;
                })
                .whenComplete((response, failure) -> Futures.complete(answered, response, failure));
        answered.whenComplete((response, failure) -> known.cancel(false));
        return answered;
    }

    private static void giveUp(CompletableFuture<?> known, CompletableFuture<?> answered) {
        known.completeExceptionally(new UnresolvedAddressException());
        answered.completeExceptionally(new HttpTimeoutException("no answer in time"));
    }
}
