package io.concord.server.http.locks;

import io.concord.core.access.Permission;
import io.concord.core.access.Verb;
import io.concord.core.format.Utf8;
import io.concord.core.model.Comparison;
import io.concord.core.model.CoordinationName;
import io.concord.core.model.Entry;
import io.concord.core.model.EntryName;
import io.concord.core.model.Escaped;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.model.Value;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Transaction;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.server.config.NodeConfig;
import io.concord.server.http.entries.EntryJson;
import io.concord.server.http.entries.EntryResponses;
import io.concord.server.http.entries.ExpiryParameters;
import io.concord.server.http.entries.StoreResource;
import io.concord.server.http.json.JsonBody;
import io.concord.server.http.json.JsonMembers;
import io.concord.server.json.JsonText;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.StoreService;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.json.Json;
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
public class ServiceResource extends StoreResource {
    private static final String PREFIX = "services/";
    private static final long TTL_MILLIS = 15_000;
    private static final int BODY_BYTES_MAX = 64 * 1024;
    private static final int PORT_MAX = 65_535;
    private static final String ADDRESS = "address";
    private static final String PORT = "port";
    private static final String METADATA = "metadata";
    private static final Set<String> READ =
            Set.of(QueryParameters.TIMEOUT, QueryParameters.CONSISTENCY, QueryParameters.HEALTHY);
    private static final Set<String> REGISTER =
            Set.of(QueryParameters.TIMEOUT, QueryParameters.TTL, QueryParameters.LEASE);

    private final EntryJson entries;

    @Inject
    public ServiceResource(StoreService store, NodeConfig config) {
        super(store, config);
        this.entries = new EntryJson(store, Optional.empty());
    }

    /** Lists the instances of all services. */
    @GET
    public CompletionStage<Response> list() {
        return instances(PREFIX);
    }

    /** Lists the instances of one service. */
    @GET
    @Path("{name}")
    public CompletionStage<Response> get(@PathParam("name") String service) {
        return instances(PREFIX + CoordinationName.ofPath(service) + "/");
    }

    private CompletionStage<Response> instances(String prefix) {
        var query = query(READ);
        var healthy = query.flag(QueryParameters.HEALTHY);
        var keys = KeyRange.prefix(prefix);
        return requests.view(request, query, Permission.of(Verb.READ, Namespace.DEFAULT, keys))
                .thenApply(view -> {
                    var instances = Json.createArrayBuilder();
                    for (var entry : view.range(Namespace.DEFAULT, keys)) {
                        if (!healthy || isRenewed(entry)) {
                            described(entry).ifPresent(instances::add);
                        }
                    }
                    return EntryResponses.listed(view, "instances", instances);
                });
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
            var registered = Json.createObjectBuilder()
                    .add("service", CoordinationName.decode(service))
                    .add("id", CoordinationName.decode(id))
                    .addAll(Json.createObjectBuilder(instance));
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
        return Json.createObjectBuilder()
                .add(ADDRESS, address)
                .add(PORT, port)
                .add(METADATA, metadata)
                .build();
    }

    private static boolean isNew(DataOutcome.Executed executed) {
        return executed.outcomes().get(0) instanceof DataOutcome.Written written && written.version() == 1;
    }

    /** Returns whether the instance must renew its registration. Such an instance disappears when it stops. */
    private static boolean isRenewed(Entry entry) {
        return entry.lifetime().hasDeadline() || entry.lifetime().hasLease();
    }

    /** Returns the instance; empty if its entry was written by other means and has another form. */
    private Optional<JsonObject> described(Entry entry) {
        var name = entry.key().text().substring(PREFIX.length()).split("/", 2);
        return Utf8.decode(entry.value().toByteArray())
                .flatMap(JsonText::parseFaithfully)
                .filter(value -> name.length == 2 && value instanceof JsonObject)
                .map(value -> {
                    var instance = Json.createObjectBuilder()
                            .add("service", CoordinationName.decode(name[0]))
                            .add("id", CoordinationName.decode(name[1]))
                            .addAll(Json.createObjectBuilder((JsonObject) value))
                            .add("healthy", isRenewed(entry));
                    return entries.addExpiry(instance, entry).build();
                });
    }
}
