package io.concord.server.http.caches;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.core.access.Permission;
import io.concord.core.access.Verb;
import io.concord.core.format.FormatException;
import io.concord.core.model.Namespace;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.core.protocol.client.InstanceReport;
import io.concord.core.protocol.client.InstanceReportJson;
import io.concord.core.state.KeyspaceView;
import io.concord.server.config.NodeConfig;
import io.concord.server.http.entries.EntryResponses;
import io.concord.server.http.entries.StoreResource;
import io.concord.server.http.json.JsonBody;
import io.concord.server.service.CacheGrants;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.StoreService;
import io.concord.server.service.cache.CacheReports;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.json.JsonArrayBuilder;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.List;
import java.util.Set;

/** Takes the reports of instances, and shows the caches. Both use this node's own state, so they work without a leader. */
@Path(Routes.CACHES)
@Dependent
public class CacheResource extends StoreResource {
    private static final int REPORT_BYTES_MAX = 2 << 20;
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

    /** Ignores the caches that do not exist, or of which the caller may read nothing. */
    @POST
    @Path("reports")
    @Consumes(MediaType.WILDCARD)
    public Response reportCaches(InputStream body) {
        store.requireAnything(caller(), requests.deadline(query(TIMEOUT)));
        var view = store.readStale(caller(), List.of(), found -> true);
        var whole = report(body);
        var report =
                whole.only(name -> view.namespace(name).isPresent() && allows(view, Permission.some(Verb.READ, name)));
        caller().auditRecord().keepsLoans();
        boolean known = reports.accept(caller().author(), report);
        var questions = JSON.createArrayBuilder();
        for (var question : reports.questions().about(name -> mayBeAsked(view, name))) {
            var names = question.namespaces().stream().map(Namespace::name).toList();
            questions.add(JSON.createObjectBuilder()
                    .add("id", question.id())
                    .add("namespaces", JSON.createArrayBuilder(names))
                    .add("text", question.text()));
        }
        return EntryResponses.json(JSON.createObjectBuilder()
                        .add("known", known)
                        .add("questions", questions)
                        .add("lacking", lacking(view, whole))
                        .build())
                .build();
    }

    /** A question can have a private key that an operator has typed, which a mere reader must not get. */
    private boolean mayBeAsked(KeyspaceView view, Namespace cache) {
        return allows(view, Permission.whole(Verb.READ, cache))
                && (allows(view, Permission.whole(Verb.WRITE, cache))
                        || !LocalInstances.mayBePrivate(cache, view, reports));
    }

    private JsonArrayBuilder lacking(KeyspaceView view, InstanceReport report) {
        var grants = new CacheGrants(caller(), store.access().of(caller().identity(), view.rules()));
        var lacking = JSON.createArrayBuilder();
        report.caches().stream()
                .filter(InstanceReport.Cache::hasResults)
                .forEach(cache -> grants.lackingIn(cache.namespace())
                        .ifPresent(text -> lacking.add(JSON.createObjectBuilder()
                                .add("namespace", cache.namespace().name())
                                .add("text", text))));
        return lacking;
    }

    private InstanceReport report(InputStream body) {
        try {
            return InstanceReportJson.read(
                    JsonBody.read(request, body, REPORT_BYTES_MAX).toString(), request.getRemoteAddr());
        } catch (FormatException e) {
            throw RequestFailure.invalid(
                    "a report needs 'id', 'application' and 'number', and for each cache 'namespace', 'mode' and 'counts'; its numbers must be whole");
        }
    }

    private boolean allows(KeyspaceView view, Permission permission) {
        return store.access().allows(caller(), view.rules(), List.of(permission));
    }
}
