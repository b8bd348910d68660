package io.concord.server.http.caches;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.core.model.Evictable;
import io.concord.core.protocol.Durations;
import io.concord.core.protocol.client.InstanceReport.Setting;
import io.concord.core.state.NamespaceSummary;
import io.concord.server.service.cache.CacheReports.User;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The settings of one cache with their origins: first those that its instances report, then those in the cluster. */
final class CacheSettingsJson {
    private static final String OPERATOR = "operator";
    private static final Set<String> TIMES = Set.of("time-to-live", "default-ttl");

    private CacheSettingsJson() {}

    static JsonArrayBuilder of(NamespaceSummary summary, List<User> users) {
        var active = users.stream().filter(User::isActive).toList();
        var applications = new LinkedHashMap<Setting, Set<String>>();
        for (var user : active) {
            for (var setting : user.cache().settings()) {
                applications
                        .computeIfAbsent(setting, same -> new TreeSet<>())
                        .add(user.instance().application());
            }
        }
        var rows = JSON.createArrayBuilder();
        long maxAge = summary.eviction().maxAgeMillis();
        if (maxAge != 0) {
            rows.add(row("max-age", Durations.compact(Duration.ofMillis(maxAge)), OPERATOR));
        }
        applications.forEach((setting, names) -> rows.add(limited(
                row(setting.name(), setting.value(), setting.origin())
                        .add("applications", JSON.createArrayBuilder(names))
                        .build(),
                maxAge)));
        boolean onlyLocal = !active.isEmpty()
                && active.stream().allMatch(user -> user.cache().isLocal());
        for (var row : inCluster(summary, active)) {
            var built = row.build();
            if (!onlyLocal) {
                rows.add(limited(built, maxAge));
            } else if (built.getString("origin").equals(OPERATOR)) {
                rows.add(JSON.createObjectBuilder(built).add("overriddenBy", "values"));
            }
        }
        return rows;
    }

    /** Marks a time that exceeds the maximum age. */
    private static JsonObject limited(JsonObject row, long maxAgeMillis) {
        var value = row.getString("value").split(" ", 2)[0];
        boolean isLonger = maxAgeMillis != 0
                && TIMES.contains(row.getString("name"))
                && Durations.parse(value)
                        .map(time -> time.compareTo(Duration.ofMillis(maxAgeMillis)) > 0)
                        .orElse(value.equals("none"));
        return isLonger
                ? JSON.createObjectBuilder(row).add("overriddenBy", "max-age").build()
                : row;
    }

    /** These settings do not apply to local values. */
    private static List<JsonObjectBuilder> inCluster(NamespaceSummary summary, List<User> active) {
        var rows = new ArrayList<JsonObjectBuilder>();
        var inForce = summary.settings();
        var operator = summary.operatorSettings();
        var eviction = summary.eviction();
        rows.add(row(
                "evictable",
                summary.isEvictable(),
                eviction.evictable() == Evictable.UNSET
                        ? Setting.DEFAULT
                        : origin(eviction.byOperator() != Evictable.UNSET)));
        if (inForce.entriesMax() > 0) {
            rows.add(row("max-entries", inForce.entriesMax(), origin(operator.entriesMax() > 0)));
        }
        if (inForce.bytesMax() > 0) {
            rows.add(row("max-size", inForce.bytesMax() + " bytes", origin(operator.bytesMax() > 0)));
        }
        if (operator.defaultTtlMillis() > 0) {
            var row = row("default-ttl", Durations.compact(Duration.ofMillis(operator.defaultTtlMillis())), OPERATOR);
            rows.add(
                    !active.isEmpty() && active.stream().allMatch(CacheSettingsJson::hasOwnExpiry)
                            ? row.add("overriddenBy", "time-to-live")
                            : row);
        }
        return rows;
    }

    private static boolean hasOwnExpiry(User user) {
        return user.cache().isLocal()
                || user.cache().settings().stream()
                        .anyMatch(one -> one.name().equals("time-to-live")
                                && !one.origin().equals(Setting.DEFAULT));
    }

    private static String origin(boolean isOperator) {
        return isOperator ? OPERATOR : Setting.APPLICATION;
    }

    private static JsonObjectBuilder row(String name, Object value, String origin) {
        return JSON.createObjectBuilder()
                .add("name", name)
                .add("value", value.toString())
                .add("origin", origin);
    }
}
