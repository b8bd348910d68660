package io.concord.server.http.entries;

import io.concord.core.access.Permission;
import io.concord.core.model.Precondition;
import io.concord.core.operation.Operation;
import io.concord.core.operation.Outcome;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.state.KeyspaceView;
import io.concord.server.config.NodeConfig;
import io.concord.server.http.requests.Query;
import io.concord.server.http.requests.RequestContext;
import io.concord.server.http.requests.Requests;
import io.concord.server.service.Caller;
import io.concord.server.service.StoreService;
import io.concord.server.service.WriteContext;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Base class of the resources of the store. Resources read what they need from the request before they wait, because the
 * continuation runs on another thread.
 */
public abstract class StoreResource {
    /** The parameters of a request that has only a timeout in its query. */
    protected static final Set<String> TIMEOUT = Set.of(QueryParameters.TIMEOUT);

    /** The conditions of a request for something that has an {@code ETag}. */
    protected static final String[] CONDITIONS = {HttpHeaders.IF_MATCH, HttpHeaders.IF_NONE_MATCH};

    protected final StoreService store;
    protected final Requests requests;
    protected final EntryResponses responses;

    // Justification: field injection, because RESTEasy injects the request after it has made the resource.
    @Context
    protected HttpServletRequest request;

    protected StoreResource(StoreService store, NodeConfig config) {
        this.store = store;
        this.requests = new Requests(store, config);
        this.responses = new EntryResponses(store);
    }

    /** Gives this resource its request, if JAX-RS has not created it. */
    public final void serve(HttpServletRequest given) {
        request = given;
    }

    protected final Caller caller() {
        return RequestContext.caller(request);
    }

    /** Returns whether the caller has a permission under the rules of this view. */
    protected final boolean allows(KeyspaceView view, Permission permission) {
        return store.access().allows(caller(), view.rules(), List.of(permission));
    }

    /** Returns the query, see {@link Query#of}. */
    protected final Query query(Set<String> known, String... conditions) {
        return Query.of(request, known, conditions);
    }

    /** Reads the query of an administrator's write. Refuses other callers, so that the body is not read for them. */
    protected final Query administratorsQuery(String... conditions) {
        var query = query(TIMEOUT, conditions);
        store.requireAdministrator(caller(), requests.deadline(query));
        return query;
    }

    /** Returns a view for an administrator, who sees every write that was acknowledged before the request. */
    protected final CompletionStage<KeyspaceView> administratorsView(String... conditions) {
        return store.readAsAdministrator(caller(), requests.deadline(query(TIMEOUT, conditions)));
    }

    /** Returns the precondition of a write that takes {@link #CONDITIONS}. */
    protected final Precondition precondition() {
        return EntityTags.precondition(
                Requests.list(request, HttpHeaders.IF_MATCH).orElse(null),
                Requests.list(request, HttpHeaders.IF_NONE_MATCH).orElse(null));
    }

    /**
     * Carries out an operation and answers as {@link EntryResponses#answered} does.
     *
     * @param subject what the operation is about, for messages
     */
    protected final <T extends Outcome> CompletionStage<Response> carryOut(
            WriteContext write, Operation operation, String subject, Function<T, Response.ResponseBuilder> success) {
        return store.write(write, operation).thenApply(reply -> responses.answered(reply, write, subject, success));
    }
}
