package io.concord.server.http.locks;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.core.protocol.Headers;
import io.concord.core.protocol.Routes;
import io.concord.core.state.KeyspaceView;
import io.concord.server.config.NodeConfig;
import io.concord.server.http.entries.EntryResponses;
import io.concord.server.service.StoreService;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/**
 * The instances of services for the HTTP service discovery of Prometheus. Prometheus discards a whole answer that has one invalid
 * label, so no stored instance may cause one.
 */
@Path(Routes.PROMETHEUS_TARGETS)
@Dependent
public class TargetResource extends InstanceResource {
    private static final String LABEL = "__meta_concord_";
    private static final Pattern NOT_IN_LABEL = Pattern.compile("[^A-Za-z0-9_]");
    private static final Pattern NAME_OR_IPV4 = Pattern.compile("[\\p{L}\\p{N}._-]+");
    private static final Pattern IPV6 =
            Pattern.compile("\\[?(\\p{XDigit}*:\\p{XDigit}*:[\\p{XDigit}:.]*(?:%[\\w.-]+)?)]?");
    private static final Pattern PORT_NUMBER = Pattern.compile("[1-9]\\d{0,4}");

    @Inject
    public TargetResource(StoreService store, NodeConfig config) {
        super(store, config);
    }

    /** Lists the instances of all services. */
    @GET
    public CompletionStage<Response> list() {
        return instances(Optional.empty(), TargetResource::groups);
    }

    /** Lists the instances of one service. */
    @GET
    @Path("{name}")
    public CompletionStage<Response> get(@PathParam("name") String service) {
        return instances(Optional.of(service), TargetResource::groups);
    }

    private static Response groups(KeyspaceView view, List<JsonObject> instances) {
        var groups = JSON.createArrayBuilder();
        for (var instance : instances) {
            target(instance)
                    .ifPresent(target -> groups.add(JSON.createObjectBuilder()
                            .add("targets", JSON.createArrayBuilder().add(target))
                            .add("labels", labels(instance))));
        }
        return EntryResponses.json(groups.build())
                .header(Headers.REVISION, view.revision())
                .build();
    }

    /** Returns {@code host:port}; empty if the instance lacks one of them. */
    private static Optional<String> target(JsonObject instance) {
        var port = String.valueOf(instance.get(PORT));
        if (!PORT_NUMBER.matcher(port).matches() || Integer.parseInt(port) > PORT_MAX) {
            return Optional.empty();
        }
        var address = instance.getString(ADDRESS, "");
        var ipv6 = IPV6.matcher(address);
        if (ipv6.matches()) {
            return Optional.of("[" + ipv6.group(1) + "]:" + port);
        }
        return NAME_OR_IPV4.matcher(address).matches() ? Optional.of(address + ":" + port) : Optional.empty();
    }

    private static JsonObjectBuilder labels(JsonObject instance) {
        var labels = JSON.createObjectBuilder();
        for (var member : List.of(SERVICE, ID, ADDRESS, PORT, HEALTHY)) {
            labels.add(LABEL + member, text(instance.getOrDefault(member, JsonValue.NULL)));
        }
        var metadata = metadata(instance);
        metadata.forEach((name, value) -> labels.add(LABEL + METADATA + "_" + name, value));
        return "true".equals(metadata.get("secure")) ? labels.add("__scheme__", "https") : labels;
    }

    /** Returns the metadata with names that a label can have. Among keys with the same name, one that is unchanged wins. */
    private static Map<String, String> metadata(JsonObject instance) {
        var named = new TreeMap<String, String>();
        if (instance.get(METADATA) instanceof JsonObject metadata) {
            new TreeMap<>(metadata).forEach((key, value) -> {
                var name = NOT_IN_LABEL.matcher(key).replaceAll("_");
                if (name.equals(key) || !named.containsKey(name)) {
                    named.put(name, text(value));
                }
            });
        }
        return named;
    }

    private static String text(JsonValue value) {
        return value instanceof JsonString string ? string.getString() : value.toString();
    }
}
