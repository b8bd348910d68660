package io.concord.server.http.entries;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.core.model.RequestId;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.server.config.NodeConfig;
import io.concord.server.http.requests.Query;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.StoreService;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** The outcome of a write whose response was lost. */
@Path(Routes.REQUESTS)
@Dependent
public class RequestResource extends StoreResource {
    private final OutcomeJson json;

    @Inject
    public RequestResource(StoreService store, NodeConfig config) {
        super(store, config);
        this.json = new OutcomeJson(store);
    }

    /** Returns the outcome of a request. Callers see only their own requests. */
    @GET
    @Path("{id}")
    public CompletionStage<Response> get(@PathParam("id") String id) {
        return outcomeOf(id, query(TIMEOUT));
    }

    /** Like {@link #get}, but for an id that a path cannot carry. */
    @GET
    public CompletionStage<Response> getNamed() {
        var query = query(Set.of(QueryParameters.ID, QueryParameters.TIMEOUT));
        return outcomeOf(query.required(QueryParameters.ID, Routes.REQUESTS), query);
    }

    private CompletionStage<Response> outcomeOf(String id, Query query) {
        return store.outcomeOf(caller(), new RequestId(id), requests.deadline(query))
                .thenApply(found -> {
                    var outcome = found.orElseThrow(() -> new RequestFailure(
                            ErrorCode.NOT_FOUND,
                            "you have no known write with this id: it has not been carried out so far, or so long ago"
                                    + " that its outcome is no longer stored. Retry it with the same id; if there were many"
                                    + " writes since, read the entry first"));
                    var body = JSON.createObjectBuilder().add("id", id).add("outcome", json.of(outcome));
                    return EntryResponses.json(body.build()).build();
                });
    }
}
