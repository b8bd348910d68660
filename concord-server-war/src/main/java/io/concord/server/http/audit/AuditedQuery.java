package io.concord.server.http.audit;

import io.concord.core.protocol.QueryParameters;
import io.concord.server.audit.AuditEvent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The query parameters that the audit log records: those that name namespaces, entries, ranges, tags, leases and revisions. */
record AuditedQuery(Map<String, String> names) {
    private static final Set<String> KNOWN = Set.of(
            QueryParameters.NAMESPACE,
            QueryParameters.KEY,
            QueryParameters.PREFIX,
            QueryParameters.FROM,
            QueryParameters.TO,
            QueryParameters.TO_NAMESPACE,
            QueryParameters.PRUNE,
            QueryParameters.REVISION,
            QueryParameters.TAG,
            QueryParameters.LEASE);

    static AuditedQuery of(@Nullable String query) {
        var names = new LinkedHashMap<String, String>();
        if (query != null) {
            for (var pair : query.split("&", -1)) {
                var equals = pair.indexOf('=');
                if (equals > 0 && KNOWN.contains(pair.substring(0, equals))) {
                    names.putIfAbsent(pair.substring(0, equals), pair.substring(equals + 1));
                }
            }
        }
        return new AuditedQuery(names);
    }

    AuditedQuery withoutKey() {
        var others = new LinkedHashMap<>(names);
        others.remove(QueryParameters.KEY);
        return new AuditedQuery(others);
    }

    /** Adds the parameters as they came over the wire, because decoding could fail. */
    AuditEvent addTo(AuditEvent event) {
        names.forEach((name, value) -> event.with("query." + name, value));
        return event;
    }
}
