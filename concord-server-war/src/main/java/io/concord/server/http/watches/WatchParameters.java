package io.concord.server.http.watches;

import io.concord.core.model.Escaped;
import io.concord.core.model.Namespace;
import io.concord.core.protocol.Headers;
import io.concord.core.protocol.QueryParameters;
import io.concord.server.http.requests.Query;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.watch.EventType;
import io.concord.server.service.watch.Selection;
import io.concord.server.service.watch.WatchFilter;
import io.concord.server.service.watch.WatchRequest;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The parameters of a request to watch. */
final class WatchParameters {
    static final Set<String> KNOWN = Set.of(
            QueryParameters.PREFIX,
            QueryParameters.KEY,
            QueryParameters.NAMESPACE,
            QueryParameters.FROM_REVISION,
            QueryParameters.PREVIOUS,
            QueryParameters.TYPES,
            QueryParameters.TIMEOUT);

    private final Query query;
    private final WatchPath path;
    private final Optional<String> lastEventId;

    WatchParameters(WatchPath path, Query query, @Nullable String lastEventId) {
        this.path = path;
        this.query = query;
        this.lastEventId = Optional.ofNullable(lastEventId);
    }

    WatchRequest request() {
        return new WatchRequest(
                new WatchFilter(namespace(), selection(), types()),
                query.flag(QueryParameters.PREVIOUS),
                fromRevision());
    }

    private Namespace namespace() {
        var asked = query.single(QueryParameters.NAMESPACE);
        if (path.namespace().isPresent() && asked.isPresent()) {
            throw RequestFailure.invalid(
                    "the namespace is given twice: in the path and as ?" + QueryParameters.NAMESPACE + "=");
        }
        return path.namespace().or(() -> asked).map(Namespace::new).orElse(Namespace.DEFAULT);
    }

    private Selection selection() {
        var key = query.single(QueryParameters.KEY);
        var prefix = query.single(QueryParameters.PREFIX);
        if (key.isPresent() && prefix.isPresent()) {
            throw RequestFailure.invalid(
                    "give " + QueryParameters.KEY + "= or " + QueryParameters.PREFIX + "=, not both");
        }
        if (key.isPresent()) {
            return new Selection.OneKey(Query.key(key.get()));
        }
        var text = prefix.orElse("");
        return new Selection.WithPrefix(text.isEmpty() ? text : Query.key(text).text());
    }

    private Set<EventType> types() {
        var asked = query.single(QueryParameters.TYPES);
        if (asked.isEmpty()) {
            return EnumSet.allOf(EventType.class);
        }
        return Arrays.stream(asked.get().split(",", -1))
                .map(WatchParameters::type)
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(EventType.class)));
    }

    private static EventType type(String text) {
        return Arrays.stream(EventType.values())
                .filter(type -> type.text().equals(text.trim().toLowerCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(() -> RequestFailure.invalid("query parameter '" + QueryParameters.TYPES + "' is '"
                        + Escaped.text(text) + "'; it must be a comma-separated list of put, delete and expire"));
    }

    /**
     * Returns the first revision to send. {@code Last-Event-ID} overrides the query, because a client that reconnects repeats its
     * first query.
     */
    private OptionalLong fromRevision() {
        if (lastEventId.isPresent()) {
            return OptionalLong.of(number("header '" + Headers.LAST_EVENT_ID + "'", lastEventId.get(), 0) + 1);
        }
        return query.single(QueryParameters.FROM_REVISION)
                .map(text ->
                        OptionalLong.of(number("query parameter '" + QueryParameters.FROM_REVISION + "'", text, 1)))
                .orElse(OptionalLong.empty());
    }

    private static long number(String what, String text, long min) {
        return Query.wholeNumber(text)
                .filter(number -> number >= min && number < Long.MAX_VALUE)
                .orElseThrow(() -> RequestFailure.invalid(
                        what + " is '" + Escaped.text(text) + "'; it must be a revision, at least " + min));
    }
}
