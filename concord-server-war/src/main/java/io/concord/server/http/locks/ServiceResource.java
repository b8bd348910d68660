package io.concord.server.http.locks;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.core.model.Comparison;
import io.concord.core.model.CoordinationName;
import io.concord.core.model.EntryName;
import io.concord.core.model.Escaped;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.model.Value;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Transaction;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.core.state.KeyspaceView;
import io.concord.server.config.NodeConfig;
import io.concord.server.http.entries.EntryResponses;
import io.concord.server.http.entries.ExpiryParameters;
import io.concord.server.http.json.JsonBody;
import io.concord.server.http.json.JsonMembers;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.StoreService;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Services and their instances. An instance is an entry that expires unless the instance registers again. */
@Path(Routes.SERVICES)
@Dependent
public class ServiceResource extends InstanceResource {
    private static final long TTL_MILLIS = 15_000;
    private static final int BODY_BYTES_MAX = 64 * 1024;
    private static final Set<String> REGISTER =
            Set.of(QueryParameters.TIMEOUT, QueryParameters.TTL, QueryParameters.LEASE);

    @Inject
    public ServiceResource(StoreService store, NodeConfig config) {
        super(store, config);
    }

    /** Lists the instances of all services. */
    @GET
    public CompletionStage<Response> list() {
        return instances(Optional.empty(), ServiceResource::listed);
    }

    /** Lists the instances of one service. */
    @GET
    @Path("{name}")
    public CompletionStage<Response> get(@PathParam("name") String service) {
        return instances(Optional.of(service), ServiceResource::listed);
    }

    private static Response listed(KeyspaceView view, List<JsonObject> instances) {
        return EntryResponses.listed(view, "instances", JSON.createArrayBuilder(instances));
    }

    /**
     * Registers an instance, or renews its registration. If nothing but the time to live changes, the entry keeps its revision,
     * and watchers hear nothing.
     */
    @PUT
    @Path("{name}/{id}")
    @Consumes(MediaType.WILDCARD)
    public CompletionStage<Response> register(
            @PathParam("name") String service, @PathParam("id") String id, InputStream body) {
        var at = named(service, id);
        var query = query(REGISTER);
        var write = requests.write(request, query);
        var asked = ExpiryParameters.of(query);
        var expiry = asked.equals(Expiry.byDefault()) ? Expiry.after(TTL_MILLIS) : asked;
        var instance = instance(JsonBody.read(request, body, BODY_BYTES_MAX));
        var value = Value.of(instance.toString().getBytes(StandardCharsets.UTF_8), MediaType.APPLICATION_JSON);
        var registration = new Transaction(
                List.of(new Comparison.Content(at, Comparison.Relation.EQUAL, value)),
                List.of(new DataOperation.Touch(at, Precondition.none(), expiry)),
                List.of(new DataOperation.Put(at, value, Precondition.none(), expiry, false)));
        return carryOut(write, registration, subject(id), (DataOutcome.Executed executed) -> {
            var registered = JSON.createObjectBuilder()
                    .add(SERVICE, CoordinationName.decode(service))
                    .add(ID, CoordinationName.decode(id))
                    .addAll(JSON.createObjectBuilder(instance));
            return EntryResponses.json(registered, executed.revision())
                    .status(isNew(executed) ? Response.Status.CREATED : Response.Status.OK);
        });
    }

    @DELETE
    @Path("{name}/{id}")
    public CompletionStage<Response> deregister(@PathParam("name") String service, @PathParam("id") String id) {
        var at = named(service, id);
        var write = requests.write(request, query(TIMEOUT));
        return store.write(write, new DataOperation.Delete(at, Precondition.none(), false))
                .thenApply(reply -> responses.deleted(reply, write, subject(id)));
    }

    private static String subject(String id) {
        return "instance '" + Escaped.text(CoordinationName.decode(id)) + "'";
    }

    private static EntryName named(String service, String id) {
        return new EntryName(
                Namespace.DEFAULT,
                new Key(PREFIX + CoordinationName.ofPath(service) + "/" + CoordinationName.ofPath(id)));
    }

    private static JsonObject instance(JsonObject body) {
        JsonMembers.requireKnown(body, "the instance", Set.of(ADDRESS, PORT, METADATA));
        var address = JsonMembers.string(body, ADDRESS);
        long port = JsonMembers.number(body, PORT);
        if (address.isEmpty() || port < 1 || port > PORT_MAX) {
            throw RequestFailure.invalid(
                    "an instance needs an '" + ADDRESS + "', and a '" + PORT + "' between 1 and " + PORT_MAX);
        }
        var metadata =
                JsonMembers.object(body.getOrDefault(METADATA, JsonValue.EMPTY_JSON_OBJECT), "'" + METADATA + "'");
        JsonMembers.wellFormed(METADATA, metadata.toString());
        return JSON.createObjectBuilder()
                .add(ADDRESS, address)
                .add(PORT, port)
                .add(METADATA, metadata)
                .build();
    }

    private static boolean isNew(DataOutcome.Executed executed) {
        return executed.outcomes().get(0) instanceof DataOutcome.Written written && written.version() == 1;
    }
}
