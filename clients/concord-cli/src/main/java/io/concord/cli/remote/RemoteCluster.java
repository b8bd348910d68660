package io.concord.cli.remote;

import io.concord.cli.console.CommandFailure;
import io.concord.core.protocol.Durations;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to a cluster over HTTP. If an endpoint cannot carry out a request, the next one is tried, again and again until
 * the time is over. A write without a request id is repeated only if it has certainly not been carried out.
 */
public final class RemoteCluster {
    private static final Duration CONNECT_MAX = Duration.ofSeconds(3);

    /**
     * Maximum pause of a streamed response: several times the interval of progress events, {@code concord.watch.progress-millis}.
     */
    private static final Duration IDLE_MAX = Duration.ofSeconds(30);

    /** Time that the limit here is longer than the client's own limit, whose exception tells whether there was a connection. */
    private static final Duration GRACE = Duration.ofMillis(50);

    private final Access access;
    private final Duration idleMax;
    private final HttpClient http;

    /** The endpoint that has answered last; null before the first answer. */
    private volatile @Nullable URI answering;

    public RemoteCluster(Access access) {
        this(access, IDLE_MAX);
    }

    /** @param idleMax maximum pause of a streamed response */
    RemoteCluster(Access access, Duration idleMax) {
        this.access = access;
        this.idleMax = idleMax;
        var builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_MAX);
        access.authorities().map(Authorities::trusting).ifPresent(builder::sslContext);
        http = builder.build();
    }

    public Access access() {
        return access;
    }

    /**
     * Sends a request and returns the whole response. Begins with the endpoint that has answered last, so that a dead one delays
     * only the first request.
     *
     * @throws CommandFailure if there is none in time, or the request is refused
     */
    public RemoteAnswer send(RemoteRequest request) {
        var last = answering;
        var answer = whole(request, last == null ? access.endpoints() : endpointsFrom(last, 0));
        answering = answer.endpoint();
        return answer;
    }

    /** Like {@link #send}, but to this endpoint only. */
    public RemoteAnswer sendTo(URI endpoint, RemoteRequest request) {
        return whole(request, List.of(endpoint));
    }

    /**
     * Sends a request to one endpoint once, without a retry, for commands that check the endpoint itself.
     *
     * @throws CommandFailure if there is no answer, or the request is refused; the message does not name the endpoint
     */
    public RemoteAnswer sendOnce(URI endpoint, RemoteRequest request) {
        return sendOnce(endpoint, request, access.timeout());
    }

    /** Like the method above, with this time limit instead of the timeout. */
    public RemoteAnswer sendOnce(URI endpoint, RemoteRequest request, Duration limit) {
        try {
            var response = wholeAt(endpoint, request, limit);
            if (!Problems.isSuccess(response.statusCode(), response.headers())) {
                throw Problems.failure(Problems.read(response, response.body()));
            }
            return answer(response);
        } catch (IOException e) {
            throw CommandFailure.unavailable(Unanswered.of(endpoint, e).reason());
        } catch (InterruptedException e) {
            throw Failover.interrupted(endpoint);
        }
    }

    /**
     * Sends a request and returns a streamed response, which the caller must close. Reading it fails if no data arrives for a
     * while.
     *
     * @param request a read
     * @throws CommandFailure if there is no answer in time, or the request is refused
     */
    public HttpResponse<InputStream> open(RemoteRequest request) {
        return streamed(request, access.endpoints());
    }

    /**
     * Like {@link #open}, after the connection to an endpoint was lost. That endpoint is tried last.
     *
     * @param lost the endpoint, or any address below it
     */
    public HttpResponse<InputStream> openAfter(URI lost, RemoteRequest request) {
        return streamed(request, endpointsFrom(lost, 1));
    }

    /** Returns all endpoints in their order, beginning this many places after one of them. */
    private List<URI> endpointsFrom(URI one, int places) {
        var endpoints = new ArrayList<>(access.endpoints());
        int place = endpoints.stream().map(RemoteCluster::originOf).toList().indexOf(originOf(one));
        Collections.rotate(endpoints, -places - place);
        return endpoints;
    }

    private HttpResponse<InputStream> streamed(RemoteRequest request, List<URI> endpoints) {
        Failover.Attempt<InputStream> attempt = (endpoint, limit) -> {
            // From JDK 26 on, the client's own limit would also apply to the body.
            return awaited(httpRequest(endpoint, request).build(), streamedBody(), limit);
        };
        return new Failover<>(request, access.timeout(), attempt, RemoteCluster::rest).among(endpoints);
    }

    private RemoteAnswer whole(RemoteRequest request, List<URI> endpoints) {
        Failover.Attempt<String> attempt = (endpoint, limit) -> wholeAt(endpoint, request, limit);
        return answer(new Failover<>(request, access.timeout(), attempt, body -> body).among(endpoints));
    }

    private HttpResponse<String> wholeAt(URI endpoint, RemoteRequest request, Duration limit)
            throws IOException, InterruptedException {
        var limited = httpRequest(endpoint, request).timeout(limit).build();
        return awaited(limited, BodyHandlers.ofString(), limit.plus(GRACE));
    }

    /** Waits for the response with a limit of its own, because the client's limit ends when the headers have arrived. */
    private <T> HttpResponse<T> awaited(HttpRequest request, BodyHandler<T> handler, Duration limit)
            throws IOException, InterruptedException {
        var answer = http.sendAsync(request, handler);
        try {
            return answer.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new HttpTimeoutException("no answer within " + Durations.text(limit));
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } finally {
            answer.cancel(true);
        }
    }

    private HttpRequest.Builder httpRequest(URI endpoint, RemoteRequest request) {
        var builder = HttpRequest.newBuilder(endpoint.resolve(request.target()))
                .method(request.method(), request.body().orElseGet(BodyPublishers::noBody));
        access.token().ifPresent(token -> builder.setHeader("Authorization", "Bearer " + token));
        request.headers().forEach(builder::setHeader);
        return builder;
    }

    /** Returns a handler that streams the body of a success, and reads that of an error response at once. */
    private BodyHandler<InputStream> streamedBody() {
        return info -> Problems.isSuccess(info.statusCode(), info.headers())
                ? BodySubscribers.mapping(BodySubscribers.ofInputStream(), body -> new IdleLimit(body, idleMax))
                : BodySubscribers.mapping(BodySubscribers.ofByteArray(), ByteArrayInputStream::new);
    }

    private static RemoteAnswer answer(HttpResponse<String> response) {
        return new RemoteAnswer(originOf(response.uri()), response.statusCode(), response.headers(), response.body());
    }

    private static URI originOf(URI uri) {
        return URI.create(uri.getScheme() + "://" + uri.getRawAuthority());
    }

    private static String rest(InputStream body) throws IOException {
        try (body) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
