package io.concord.server.http.caches;

import io.concord.core.access.Permission;
import io.concord.core.access.Verb;
import io.concord.core.model.Namespace;
import io.concord.core.model.Tag;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.core.protocol.readable.EntryQuery;
import io.concord.core.state.KeyspaceView;
import io.concord.core.state.NamespaceSummary;
import io.concord.core.state.Search;
import io.concord.server.config.NodeConfig;
import io.concord.server.http.entries.EntryResponses;
import io.concord.server.http.entries.StoreResource;
import io.concord.server.service.Caller;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.StoreService;
import io.concord.server.service.cache.CacheReports;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** Searches the readable keys and the tags of all caches that the caller may read as a whole. */
@Path(Routes.CACHES + "/entries")
@Dependent
public class CacheSearchResource extends StoreResource {
    private static final int LIMIT = 100;
    private static final int LIMIT_MAX = 1_000;
    private static final Set<String> PARAMETERS = Set.of(
            QueryParameters.NAMESPACE,
            QueryParameters.SEARCH,
            QueryParameters.TAG,
            QueryParameters.LIMIT,
            QueryParameters.TIMEOUT,
            QueryParameters.LOCAL);

    private final SearchThread thread;
    private final CacheReports reports;

    @Inject
    public CacheSearchResource(StoreService store, NodeConfig config, SearchThread thread) {
        super(store, config);
        this.thread = thread;
        this.reports = store.cacheUse().reports();
    }

    @GET
    public CompletionStage<Response> searchCaches() {
        var query = query(PARAMETERS);
        var one = query.single(QueryParameters.NAMESPACE).map(Namespace::new);
        var wanted = new EntryQuery(
                query.single(QueryParameters.SEARCH)
                        .filter(text -> !text.isEmpty())
                        .map(Search::checked)
                        .orElse(""),
                query.single(QueryParameters.TAG)
                        .map(text -> new Tag(text).text())
                        .orElse(""),
                "",
                query.count(QueryParameters.LIMIT, LIMIT, LIMIT_MAX));
        boolean asksInstances = query.single(QueryParameters.LOCAL).isEmpty() || query.flag(QueryParameters.LOCAL);
        var caller = caller();
        var deadline = requests.deadline(query);
        var needed = one.map(name -> Permission.whole(Verb.READ, name)).orElse(Permission.anything(Verb.READ));
        return store.read(caller, List.of(needed), deadline).thenCompose(view -> {
            var caches = one.map(name -> List.of(existing(view, name))).orElseGet(() -> readable(view, caller));
            var shared = thread.run(() -> new CacheSearch(store, wanted).addShared(view, caches, deadline));
            var asked = caches.stream()
                    .filter(cache -> asksInstances)
                    .map(NamespaceSummary::namespace)
                    .collect(Collectors.toSet());
            if (asked.stream()
                    .anyMatch(cache ->
                            !LocalInstances.of(cache, view, reports).ids().isEmpty())) {
                caller.auditRecord().controlsCache();
            }
            return shared.thenCombine(reports.questions().ask(asked, wanted.encoded()), CacheSearch::addLocal)
                    .thenCompose(search -> thread.run(() -> search.json(requests.deadline(query))))
                    .thenApply(body -> EntryResponses.json(body).build());
        });
    }

    private List<NamespaceSummary> readable(KeyspaceView view, Caller caller) {
        return view.namespaces().stream()
                .filter(cache -> reports.isCache(view, cache)
                        && store.access()
                                .allows(caller, view.rules(), List.of(Permission.whole(Verb.READ, cache.namespace()))))
                .toList();
    }

    static NamespaceSummary existing(KeyspaceView view, Namespace name) {
        return view.namespace(name)
                .orElseThrow(
                        () -> new RequestFailure(ErrorCode.NAMESPACE_NOT_FOUND, "there is no cache '" + name + "'"));
    }
}
