package io.concord.server.http.requests;

import io.concord.core.access.Permission;
import io.concord.core.model.Escaped;
import io.concord.core.model.RequestId;
import io.concord.core.protocol.Durations;
import io.concord.core.protocol.Headers;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.state.KeyspaceView;
import io.concord.server.config.NodeConfig;
import io.concord.server.service.Deadline;
import io.concord.server.service.Fence;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.StoreService;
import io.concord.server.service.UnavailableException;
import io.concord.server.service.Undecided;
import io.concord.server.service.WriteContext;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Reads what all resources of the store need from a request: deadline, permissions and request id. */
public final class Requests {
    private final StoreService store;
    private final NodeConfig config;

    public Requests(StoreService store, NodeConfig config) {
        this.store = store;
        this.config = config;
    }

    /** Returns the end of the time that a request waits, beginning now: the timeout that the query asks for, or the default. */
    public Deadline deadline(Query query) {
        return Deadline.in(timeout(query));
    }

    private Duration timeout(Query query) {
        return query.single(QueryParameters.TIMEOUT).map(this::timeout).orElse(config.requestTimeout());
    }

    private Duration timeout(String text) {
        return allowed(Durations.parse(text).orElseThrow(() -> invalidTimeout(text, Durations.EXAMPLES)), () -> text);
    }

    /** @param text returns the timeout as the caller wrote it */
    private Duration allowed(Duration timeout, Supplier<String> text) {
        var max = config.requestTimeoutMax();
        if (timeout.isNegative() || timeout.isZero() || timeout.compareTo(max) > 0) {
            throw invalidTimeout(
                    text.get(),
                    "it must be more than 0 and at most " + max.toMillis() + "ms (concord.request.timeout-millis-max)");
        }
        return timeout;
    }

    private static RequestFailure invalidTimeout(String text, String rule) {
        return RequestFailure.invalid(
                "query parameter '" + QueryParameters.TIMEOUT + "' is '" + Escaped.text(text) + "'; " + rule);
    }

    /**
     * Returns the deadline of a write. Its timeout counts from the arrival of the request. A header can name an instant after
     * which the write must not happen.
     *
     * @throws UnavailableException if that instant has passed
     */
    public Deadline writeDeadline(HttpServletRequest request, Query query) {
        var timeout = Deadline.of(RequestContext.arrivalNanos(request), timeout(query));
        return notAfter(single(request, Headers.DEADLINE).map(Requests::instant), timeout);
    }

    /**
     * Returns the deadline of a batch that arrives now on a standing connection, by the same rules.
     *
     * @param timeoutMillis 0 for the default
     * @param lastMillis the instant, in milliseconds since the epoch; 0 for none
     */
    public Deadline writeDeadline(long timeoutMillis, long lastMillis) {
        var timeout = timeoutMillis == 0
                ? config.requestTimeout()
                : allowed(Duration.ofMillis(timeoutMillis), () -> timeoutMillis + "ms");
        var last = lastMillis == 0 ? Optional.<Instant>empty() : Optional.of(Instant.ofEpochMilli(lastMillis));
        return notAfter(last, Deadline.in(timeout));
    }

    private static Deadline notAfter(Optional<Instant> last, Deadline deadline) {
        if (last.isEmpty()) {
            return deadline;
        }
        var now = Instant.now();
        if (!last.get().isAfter(now)) {
            throw UnavailableException.notNow("the deadline of this write (" + Headers.DEADLINE
                    + ") has passed: the clock of this node says " + now + ". Nothing happened");
        }
        return deadline.notAfter(last.get(), now);
    }

    private static Instant instant(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            throw RequestFailure.invalid("the header " + Headers.DEADLINE + " is '" + Escaped.text(text)
                    + "'; it must be an instant such as 2026-11-30T02:15:00.250Z");
        }
    }

    /** Returns a view for a request for entries, with the consistency that the query asks for. */
    public CompletionStage<KeyspaceView> view(HttpServletRequest request, Query query, Permission permission) {
        return view(request, query, permission, view -> Undecided.hasEntries(view, List.of(permission)));
    }

    /**
     * Like {@link #view(HttpServletRequest, Query, Permission)}, for a request for something else than entries.
     *
     * @param found whether a view has what the caller looks for
     */
    public CompletionStage<KeyspaceView> view(
            HttpServletRequest request, Query query, Permission permission, Predicate<KeyspaceView> found) {
        var permissions = List.of(permission);
        var caller = RequestContext.caller(request);
        return switch (Consistency.of(query.single(QueryParameters.CONSISTENCY))) {
            case LINEARIZABLE -> store.read(caller, permissions, deadline(query));
            case STALE -> CompletableFuture.completedFuture(store.readStale(caller, permissions, found));
        };
    }

    /**
     * Returns the context of a write. A resource asks for it before it reads the body, so that a client without permission
     * uploads nothing.
     */
    public WriteContext write(HttpServletRequest request, Query query) {
        store.requireChanging(RequestContext.caller(request), writeDeadline(request, query));
        return context(request, query);
    }

    /** Like {@link #write}, but leaves all checks of permissions to the write itself. Does not block. */
    public WriteContext context(HttpServletRequest request, Query query) {
        var deadline = writeDeadline(request, query);
        var requestId = new RequestId(single(request, Headers.IDEMPOTENCY_KEY)
                .orElseGet(() -> UUID.randomUUID().toString()));
        RequestContext.setRequestId(request, requestId.text());
        return new WriteContext(RequestContext.caller(request), requestId, deadline, fence(request));
    }

    /** Returns the lock that the caller must still hold when a write is carried out; empty if the request names none. */
    public static Optional<Fence> fence(HttpServletRequest request) {
        return single(request, Headers.FENCE).map(Fence::of);
    }

    /** Refuses a fence where it cannot be checked. If it were ignored, a caller that lost its lock would go on. */
    public static void refuseFence(HttpServletRequest request, String advice) {
        if (first(request, Headers.FENCE).isPresent()) {
            throw RequestFailure.invalid("this request takes no " + Headers.FENCE + ": " + advice);
        }
    }

    /** Returns a header that must not be given more than once. */
    public static Optional<String> single(HttpServletRequest request, String name) {
        var values = values(request, name);
        if (values.size() > 1) {
            throw RequestFailure.invalid("the header " + name + " is given more than once");
        }
        return values.stream().findFirst();
    }

    /** Returns a header that is a list (RFC 9110 §5.3): several headers of the same name are joined by commas. */
    public static Optional<String> list(HttpServletRequest request, String name) {
        var values = values(request, name);
        return values.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", values));
    }

    /** Returns the first header of this name. */
    public static Optional<String> first(HttpServletRequest request, String name) {
        return request.getHeader(name) == null
                ? Optional.empty()
                : values(request, name).stream().findFirst();
    }

    /** Keeps empty values, so that their readers refuse them. The exception is described in {@link EmptyHeaders}. */
    private static List<String> values(HttpServletRequest request, String name) {
        var values = Collections.list(request.getHeaders(name));
        return values.equals(List.of("")) && EmptyHeaders.isUnset(request, name) ? List.of() : values;
    }
}
