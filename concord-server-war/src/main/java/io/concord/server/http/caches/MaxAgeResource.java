package io.concord.server.http.caches;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.core.access.Permission;
import io.concord.core.access.Verb;
import io.concord.core.command.Administration;
import io.concord.core.model.Namespace;
import io.concord.core.operation.DataOutcome;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.server.config.NodeConfig;
import io.concord.server.http.entries.EntryResponses;
import io.concord.server.http.entries.ExpiryParameters;
import io.concord.server.http.entries.StoreResource;
import io.concord.server.http.json.JsonBody;
import io.concord.server.http.json.JsonMembers;
import io.concord.server.http.requests.Query;
import io.concord.server.service.StoreService;
import io.concord.server.service.WriteContext;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Sets and removes the operator's limit for the age of cached values. */
@Path(MaxAgeResource.ROUTE)
@Dependent
public class MaxAgeResource extends StoreResource {
    static final String ROUTE = Routes.CACHES + "/max-age";
    static final String MAX_AGE = "maxAge";
    private static final int BODY_BYTES_MAX = 4_096;
    private static final Set<String> PARAMETERS = Set.of(QueryParameters.NAMESPACE, QueryParameters.TIMEOUT);

    @Inject
    public MaxAgeResource(StoreService store, NodeConfig config) {
        super(store, config);
    }

    @PUT
    @Consumes(MediaType.WILDCARD)
    public CompletionStage<Response> setMaxAge(InputStream body) {
        var query = query(PARAMETERS);
        var write = requests.write(request, query);
        var json = JsonBody.read(request, body, BODY_BYTES_MAX);
        JsonMembers.requireKnown(json, "the body", Set.of(MAX_AGE));
        return set(query, write, ExpiryParameters.ttlMillis(MAX_AGE, JsonMembers.string(json, MAX_AGE)));
    }

    @DELETE
    public CompletionStage<Response> removeMaxAge() {
        var query = query(PARAMETERS);
        return set(query, requests.write(request, query), 0);
    }

    private CompletionStage<Response> set(Query query, WriteContext write, long millis) {
        var namespace = new Namespace(query.required(QueryParameters.NAMESPACE, ROUTE));
        write.caller().auditRecord().controlsCache();
        return store.read(write.caller(), List.of(Permission.whole(Verb.WRITE, namespace)), write.deadline())
                .thenCompose(view -> carryOut(
                        write,
                        new Administration.SetMaxAge(namespace, millis),
                        "cache '" + namespace + "'",
                        (DataOutcome.RangeDeleted done) -> {
                            var json = JSON.createObjectBuilder()
                                    .add("namespace", namespace.name())
                                    .add("revision", done.revision())
                                    .add("deleted", done.count());
                            if (millis != 0) {
                                json.add(MAX_AGE, Duration.ofMillis(millis).toString())
                                        .addAll(EvictionResource.spared(view, namespace));
                            }
                            return EntryResponses.json(json, done.revision());
                        }));
    }
}
