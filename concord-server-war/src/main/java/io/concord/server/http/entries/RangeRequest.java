package io.concord.server.http.entries;

import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;
import io.concord.core.protocol.QueryParameters;
import io.concord.server.http.requests.Query;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A request for a range of entries: which ones, and how many per page. */
record RangeRequest(
        Namespace namespace,
        KeyRange keys,
        RangeSelection selection,
        int limit,
        Optional<PageCursor> cursor,
        boolean keysOnly) {
    static final int LIMIT_DEFAULT = 100;
    static final int LIMIT_MAX = 10_000;

    static RangeRequest of(EntryPath path, Query query) {
        var keys = keys(query);
        var selection = RangeSelection.of(keys.prefix(), query);
        var cursor = query.single(QueryParameters.CURSOR)
                .map(text -> PageCursor.parse(text, hash(path.namespace(), keys, selection)));
        return new RangeRequest(
                path.namespace(),
                keys,
                selection,
                query.count(QueryParameters.LIMIT, LIMIT_DEFAULT, LIMIT_MAX),
                cursor,
                query.flag(QueryParameters.KEYS_ONLY));
    }

    static KeyRange keys(Query query) {
        return new KeyRange(
                query.single(QueryParameters.PREFIX).orElse(""),
                query.single(QueryParameters.FROM).map(Key::new).orElse(null),
                query.single(QueryParameters.TO).map(Key::new).orElse(null));
    }

    PageCursor cursorAfter(Key last, long revision) {
        return new PageCursor(revision, hash(namespace, keys, selection), last);
    }

    /** Returns a hash that is the same in every process, so that a cursor is valid on every node. */
    private static int hash(Namespace namespace, KeyRange keys, RangeSelection selection) {
        return Objects.hash(namespace.name(), keys.prefix(), text(keys.from()), text(keys.to())) + selection.hash();
    }

    private static String text(@Nullable Key key) {
        return key == null ? "" : key.text();
    }
}
