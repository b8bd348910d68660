package io.concord.server.http.history;

import io.concord.core.history.Point;
import io.concord.core.history.Scope;
import io.concord.core.model.EntryName;
import io.concord.core.model.Escaped;
import io.concord.core.model.InvalidValueException;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.state.KeyspaceView;
import io.concord.server.http.requests.Query;
import io.concord.server.service.HistoryService;
import io.concord.server.service.RequestFailure;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** Reads the keys and the points in the past that a query names. */
final class Scopes {
    private static final Pattern REVISION = Pattern.compile("\\d{1,18}");

    private Scopes() {}

    static Namespace namespace(Query query) {
        return query.single(QueryParameters.NAMESPACE).map(Namespace::new).orElse(Namespace.DEFAULT);
    }

    /** Returns the key or the prefix. */
    static Scope scope(Query query) {
        var key = query.single(QueryParameters.KEY);
        if (key.isEmpty()) {
            return Scope.prefix(
                    namespace(query),
                    query.single(QueryParameters.PREFIX)
                            .orElseThrow(() -> RequestFailure.invalid(
                                    "this request needs ?key= or ?prefix= (an empty prefix means all entries)")));
        }
        query.refuse(QueryParameters.PREFIX);
        try {
            return Scope.of(new EntryName(namespace(query), new Key(key.get())));
        } catch (InvalidValueException e) {
            throw new RequestFailure(ErrorCode.INVALID_KEY, String.valueOf(e.getMessage()));
        }
    }

    static String required(Query query, String name) {
        return query.single(name).orElseThrow(() -> RequestFailure.invalid("this request needs ?" + name + "="));
    }

    /** Returns the commit that the query names in place of a key or prefix. */
    static OptionalLong commit(Query query) {
        if (query.single(QueryParameters.REVISION).isEmpty()) {
            return OptionalLong.empty();
        }
        query.refuse(QueryParameters.NAMESPACE, QueryParameters.KEY, QueryParameters.PREFIX);
        return OptionalLong.of(query.revision(QueryParameters.REVISION, 0));
    }

    /** Returns a parameter that is a revision or a time. */
    static Optional<Point> point(Query query, String name) {
        return query.single(name).map(text -> {
            try {
                return REVISION.matcher(text).matches()
                        ? Point.ofRevision(Long.parseLong(text))
                        : Point.ofTime(Math.max(0, Instant.parse(text).toEpochMilli()));
            } catch (DateTimeException | ArithmeticException e) {
                throw RequestFailure.invalid("query parameter '" + name + "' is '" + Escaped.text(text)
                        + "'; it must be a revision, or a time such as 2026-11-30T02:15:00Z");
            }
        });
    }

    /** Refuses a point whose revision the store has not reached. */
    static void requireReached(KeyspaceView view, Point point) {
        if (point.revision() != Point.NOW.revision()) {
            HistoryService.requireReached(view, point.revision());
        }
    }
}
