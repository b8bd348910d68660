package io.concord.server.http.entries;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.core.model.Escaped;
import io.concord.core.model.Evictable;
import io.concord.core.model.Namespace;
import io.concord.core.model.NamespaceSettings;
import io.concord.core.operation.DataOperation;
import io.concord.core.state.NamespaceSummary;
import io.concord.server.http.json.JsonMembers;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.cache.CacheUse;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.Optional;
import java.util.Set;

/** A namespace as JSON. Every answer is also a valid request, and writing it back changes nothing. */
final class NamespaceJson {
    private static final String NAMESPACE = "namespace";
    private static final String DEFAULT_TTL = "defaultTtl";
    private static final String MAX_ENTRIES = "maxEntries";
    private static final String MAX_BYTES = "maxBytes";
    private static final String EVICTABLE = "evictable";
    private static final String APPLICATION = "application";
    private static final String OPERATOR = "operator";
    private static final Set<String> KNOWN = Set.of(
            NAMESPACE,
            DEFAULT_TTL,
            MAX_ENTRIES,
            MAX_BYTES,
            EVICTABLE,
            APPLICATION,
            OPERATOR,
            "entries",
            "bytes",
            "hits",
            "misses",
            "evictions",
            "subscribers");

    private NamespaceJson() {}

    static JsonObjectBuilder described(NamespaceSummary summary, CacheUse.Counts reads, long subscribers) {
        var object = described(summary)
                .add("hits", reads.hits())
                .add("misses", reads.misses())
                .add("evictions", summary.evictions());
        return subscribers == 0 ? object : object.add("subscribers", subscribers);
    }

    static JsonObjectBuilder described(NamespaceSummary summary) {
        var eviction = summary.eviction();
        var object = JSON.createObjectBuilder()
                .add(NAMESPACE, summary.namespace().name())
                .add("entries", summary.entries())
                .add("bytes", summary.bytes())
                .addAll(json(summary.settings(), eviction.evictable()));
        var application = json(eviction.under(NamespaceSettings.NONE), eviction.byApplication())
                .build();
        return application.isEmpty()
                ? object
                : object.add(APPLICATION, application)
                        .add(OPERATOR, json(summary.operatorSettings(), eviction.byOperator()));
    }

    static JsonObjectBuilder ready(DataOperation.CreateNamespace create, NamespaceSettings inForce) {
        return JSON.createObjectBuilder()
                .add(NAMESPACE, create.namespace().name())
                .addAll(json(inForce, create.evictable().orElse(Evictable.UNSET)));
    }

    private static JsonObjectBuilder json(NamespaceSettings settings, Evictable evictable) {
        var object = OutcomeJson.settings(JSON.createObjectBuilder(), settings);
        return evictable == Evictable.UNSET ? object : object.add(EVICTABLE, evictable == Evictable.YES);
    }

    /** Checks a request, and returns it without the settings that it only repeats from the application. */
    static JsonObject ofOperator(Namespace namespace, JsonObject body) {
        JsonMembers.requireKnown(body, "the settings", KNOWN);
        if (body.containsKey(NAMESPACE) && !JsonMembers.string(body, NAMESPACE).equals(namespace.name())) {
            throw RequestFailure.invalid("'" + NAMESPACE + "' in the body is not the namespace of the path, '"
                    + Escaped.text(namespace.name()) + "'");
        }
        var operator = part(body, OPERATOR);
        var own = JSON.createObjectBuilder(body);
        part(body, APPLICATION).forEach((name, value) -> {
            if (value.equals(body.get(name)) && !operator.containsKey(name)) {
                own.remove(name);
            }
        });
        return own.build();
    }

    private static JsonObject part(JsonObject body, String name) {
        var part = JsonMembers.object(body.getOrDefault(name, JsonValue.EMPTY_JSON_OBJECT), "'" + name + "'");
        JsonMembers.requireKnown(part, "'" + name + "'", Set.of(DEFAULT_TTL, MAX_ENTRIES, MAX_BYTES, EVICTABLE));
        return part;
    }

    /** Returns the settings that replace the existing ones; empty if the request has only {@code evictable}. */
    static Optional<NamespaceSettings> settings(JsonObject body) {
        if (body.containsKey(EVICTABLE) && Set.of(NAMESPACE, EVICTABLE).containsAll(body.keySet())) {
            return Optional.empty();
        }
        return Optional.of(new NamespaceSettings(
                body.containsKey(DEFAULT_TTL)
                        ? ExpiryParameters.ttlMillis(DEFAULT_TTL, JsonMembers.string(body, DEFAULT_TTL))
                        : 0,
                JsonMembers.number(body, MAX_ENTRIES, 0),
                JsonMembers.number(body, MAX_BYTES, 0)));
    }

    static Optional<Evictable> evictable(JsonObject body) {
        return Optional.ofNullable(body.get(EVICTABLE)).map(value -> switch (value.getValueType()) {
            case TRUE -> Evictable.YES;
            case FALSE -> Evictable.NO;
            case NULL -> Evictable.UNSET;
            default ->
                throw RequestFailure.invalid(
                        "'" + EVICTABLE + "' must be true, false, or null to let the application decide");
        });
    }
}
