package io.concord.server.http.entries;

import io.concord.core.access.Permission;
import io.concord.core.access.Verb;
import io.concord.core.model.Namespace;
import io.concord.core.model.Tag;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.Operation;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.Headers;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.state.EntryRange;
import io.concord.core.state.KeyspaceView;
import io.concord.server.http.paths.RequestPath;
import io.concord.server.http.requests.Accept;
import io.concord.server.http.requests.Query;
import io.concord.server.http.requests.Requests;
import io.concord.server.http.requests.StreamThreads;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.StoreService;
import io.concord.server.service.UnavailableException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Requests for many entries: lists a range page by page, streams it, or deletes it. */
final class RangeRequests {
    private static final String NDJSON = "application/x-ndjson";

    private static final Set<String> LIST_PARAMETERS = Set.of(
            QueryParameters.NAMESPACE,
            QueryParameters.PREFIX,
            QueryParameters.FROM,
            QueryParameters.TO,
            QueryParameters.LIMIT,
            QueryParameters.CURSOR,
            QueryParameters.KEYS_ONLY,
            QueryParameters.SEPARATOR,
            QueryParameters.SEARCH,
            QueryParameters.COUNT_ONLY,
            QueryParameters.CONSISTENCY,
            QueryParameters.TIMEOUT);
    private static final Set<String> DELETE_PARAMETERS = Set.of(
            QueryParameters.NAMESPACE,
            QueryParameters.PREFIX,
            QueryParameters.FROM,
            QueryParameters.TO,
            QueryParameters.TAG,
            QueryParameters.TIMEOUT);

    private static final Set<String> SELECTING_PARAMETERS =
            Set.of(QueryParameters.PREFIX, QueryParameters.FROM, QueryParameters.TO, QueryParameters.TAG);

    private final StoreService store;
    private final Requests requests;
    private final StreamThreads streams;
    private final EntryResponses responses;

    RangeRequests(StoreService store, Requests requests, StreamThreads streams) {
        this.store = store;
        this.requests = requests;
        this.streams = streams;
        this.responses = new EntryResponses(store);
    }

    CompletionStage<Response> list(HttpServletRequest request) {
        var query = Query.of(request, LIST_PARAMETERS);
        var range = RangeRequest.of(EntryPath.of(RequestPath.of(request), query), query);
        // A later page also needs permission for the whole range, because it contains the count of all entries.
        var permission = Permission.of(Verb.READ, range.namespace(), range.keys());
        if (!isStreamed(request)) {
            return requests.view(request, query, permission).thenApply(view -> page(view, range));
        }
        range.selection().refuseForStream(NDJSON);
        query.refuse(QueryParameters.CURSOR, QueryParameters.LIMIT);
        // The thread that writes the response must not get the view, see ViewStream.
        return streams.continued(
                requests.view(request, query, permission).thenApply(view -> stream(view, range)), response -> response);
    }

    /** Deletes a range or a tag in one commit. To delete all entries, the query must say {@code prefix=}. */
    CompletionStage<Response> delete(HttpServletRequest request) {
        var query = Query.of(request, DELETE_PARAMETERS);
        if (SELECTING_PARAMETERS.stream().allMatch(name -> query.all(name).isEmpty())) {
            throw new RequestFailure(
                    ErrorCode.INVALID_KEY,
                    "a delete needs a key, a tag, or a range as ?prefix=, ?from= or ?to= (an empty prefix means all entries)");
        }
        var write = requests.write(request, query);
        var path = EntryPath.of(RequestPath.of(request), query);
        return store.write(write, deletion(path.namespace(), query))
                .thenCompose(reply -> responses.rangeDeleted(reply, write, EntryResource.some(path)));
    }

    private static Operation deletion(Namespace namespace, Query query) {
        var tag = query.single(QueryParameters.TAG).map(Tag::new);
        if (tag.isEmpty()) {
            return new DataOperation.DeleteRange(namespace, RangeRequest.keys(query), false);
        }
        query.refuse(QueryParameters.PREFIX, QueryParameters.FROM, QueryParameters.TO);
        return new DataOperation.DeleteTagged(tag.get(), Optional.of(namespace), false);
    }

    private Response page(KeyspaceView view, RangeRequest range) {
        if (isNamespaceMissing(view, range)) {
            return EntryResponses.namespaceMissing(view, range.namespace());
        }
        long revision = range.cursor().map(PageCursor::revision).orElse(view.revision());
        var body = new RangeJson(range, revision, json(range)).page(entriesAt(view, range, revision));
        return EntryResponses.json(body, revision).build();
    }

    private Response stream(KeyspaceView view, RangeRequest range) {
        if (isNamespaceMissing(view, range)) {
            return EntryResponses.namespaceMissing(view, range.namespace());
        }
        var json = json(range);
        var entries = store.stream(view, range.namespace(), range.keys());
        return Response.ok(new EntryStream(entries, range.keysOnly() ? json::withoutValue : json::whole))
                .header(HttpHeaders.CONTENT_TYPE, NDJSON)
                .header(HttpHeaders.CACHE_CONTROL, "no-store")
                .header(Headers.REVISION, view.revision())
                .header(
                        Headers.COUNT,
                        view.range(range.namespace(), range.keys()).count())
                .build();
    }

    private EntryJson json(RangeRequest range) {
        return new EntryJson(store, Optional.of(range.namespace()));
    }

    private static EntryRange entriesAt(KeyspaceView view, RangeRequest range, long revision) {
        if (revision > view.revision()) {
            throw UnavailableException.notNow("this node has not reached revision " + revision
                    + " of the cursor yet; retry, or ask another node");
        }
        return view.rangeAt(range.namespace(), range.keys(), revision)
                .orElseThrow(() -> new RequestFailure(
                        ErrorCode.COMPACTED,
                        "revision " + revision + " of the cursor is no longer available, the oldest is "
                                + (view.retainedCommits().oldestRevision(range.namespace(), range.keys()) - 1)
                                + "; start again without the cursor"));
    }

    /** Returns whether the namespace does not exist. With a cursor it may be gone: the recent commits still have its entries. */
    private static boolean isNamespaceMissing(KeyspaceView view, RangeRequest range) {
        return range.cursor().isEmpty() && view.namespace(range.namespace()).isEmpty();
    }

    private static boolean isStreamed(HttpServletRequest request) {
        return Accept.of(request).preferred(MediaType.APPLICATION_JSON, NDJSON).equals(Optional.of(NDJSON));
    }
}
