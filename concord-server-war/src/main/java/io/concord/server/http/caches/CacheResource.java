package io.concord.server.http.caches;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.core.access.Permission;
import io.concord.core.access.Verb;
import io.concord.core.model.Namespace;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.server.config.NodeConfig;
import io.concord.server.http.entries.EntryResponses;
import io.concord.server.http.entries.StoreResource;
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

/** Shows the caches. It uses this node's own state, so it works without a leader. */
@Path(Routes.CACHES)
@Dependent
public class CacheResource extends StoreResource {
    private static final Set<String> READ = Set.of(QueryParameters.NAMESPACE, QueryParameters.TIMEOUT);

    private final CacheReports reports;

    @Inject
    public CacheResource(StoreService store, NodeConfig config) {
        super(store, config);
        this.reports = store.cacheUse().reports();
    }

    /** Lists the caches that the caller may read, or shows one with its details. */
    @GET
    public Response listCaches() {
        var query = query(READ);
        var one = query.single(QueryParameters.NAMESPACE).map(Namespace::new);
        var needed = List.of(one.map(name -> Permission.whole(Verb.READ, name)).orElse(Permission.anything(Verb.READ)));
        store.require(caller(), needed, requests.deadline(query));
        var view = store.readStale(caller(), needed, found -> true);
        var json = new CacheJson(view, reports);
        var caches = JSON.createArrayBuilder();
        if (one.isPresent()) {
            caches.add(json.detailed(
                    view.namespace(one.get())
                            .orElseThrow(() -> new RequestFailure(
                                    ErrorCode.NAMESPACE_NOT_FOUND, "there is no cache '" + one.get() + "'")),
                    store.cacheUse().removals()));
        } else {
            view.namespaces().stream()
                    .filter(summary -> reports.isCache(view, summary)
                            && allows(view, Permission.whole(Verb.READ, summary.namespace())))
                    .map(json::listed)
                    .forEach(caches::add);
        }
        return EntryResponses.json(json.head().add("caches", caches).build()).build();
    }
}
