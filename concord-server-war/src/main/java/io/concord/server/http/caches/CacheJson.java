package io.concord.server.http.caches;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.core.doctor.StoreFacts;
import io.concord.core.model.Author;
import io.concord.core.model.Namespace;
import io.concord.core.protocol.client.CacheCounts;
import io.concord.core.protocol.client.CacheCounts.Count;
import io.concord.core.protocol.client.ClientInstance;
import io.concord.core.protocol.client.InstanceReport;
import io.concord.core.protocol.client.InstanceReport.Table;
import io.concord.core.state.KeyspaceView;
import io.concord.core.state.NamespaceSummary;
import io.concord.server.service.cache.CacheRemovals;
import io.concord.server.service.cache.CacheReports;
import io.concord.server.service.cache.CacheReports.User;
import io.concord.server.service.cache.CacheTrend;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The caches as JSON, at one moment. */
final class CacheJson {
    private static final String COHERENT = "near-coherent";
    private static final long SLOW_MILLIS = 10;
    private static final long SLOW_FACTOR = 3;

    /** A holder or a subscriber. */
    private record Client(Author author, String name, String mode) {
        boolean belongsTo(User user) {
            return author.equals(user.author()) && user.instance().owns(name);
        }
    }

    private final KeyspaceView view;
    private final CacheReports reports;
    private final long nowMillis;
    private final List<Client> delays = new ArrayList<>();
    private final Map<Client, Long> lagsMillis = new HashMap<>();

    CacheJson(KeyspaceView view, CacheReports reports) {
        this.view = view;
        this.reports = reports;
        this.nowMillis = reports.host().millis();
        view.loans()
                .delaysSince(view.timeMillis() - StoreFacts.RECENT_MINUTES * CacheTrend.MINUTE_MILLIS)
                .forEach(late -> delays.add(new Client(late.author(), late.client(), COHERENT)));
        reports.host()
                .lateSubscribers()
                .forEach(late -> delays.add(new Client(late.author(), late.client(), InstanceReport.Cache.LOCAL)));
        reports.host()
                .lagsMillis()
                .forEach((id, millis) -> view.subscriptions()
                        .find(id)
                        .ifPresent(one -> lagsMillis.put(
                                new Client(one.author(), one.client(), InstanceReport.Cache.LOCAL), millis)));
    }

    JsonObjectBuilder head() {
        var head = JSON.createObjectBuilder()
                .add("time", time(nowMillis))
                .add("since", time(reports.sinceMillis()))
                .add("recentSeconds", CacheTrend.RECENT_MINUTES * 60);
        return reports.isIncomplete() ? head.add("incomplete", true) : head;
    }

    JsonObjectBuilder listed(NamespaceSummary summary) {
        return overview(summary, reports.users(summary.namespace()), reports.trend(summary.namespace(), nowMillis));
    }

    JsonObjectBuilder detailed(NamespaceSummary summary, CacheRemovals removals) {
        var users = reports.users(summary.namespace());
        var trend = reports.trend(summary.namespace(), nowMillis);
        var minutes = JSON.createArrayBuilder();
        for (int i = 0; i < CacheTrend.MINUTES; i++) {
            minutes.add(counts(trend.minutes().get(i)).add("time", minute(i)));
        }
        var instances = JSON.createArrayBuilder();
        users.forEach(user -> instances.add(reporting(user)));
        unreported(summary.namespace(), users)
                .forEach(client -> instances.add(withLag(instance(client.name(), client, "active"), client::equals)
                        .add("delays", Collections.frequency(delays, client))));
        return overview(summary, users, trend)
                .add("minutes", minutes)
                .add("settings", CacheSettingsJson.of(summary, users))
                .add("instances", instances)
                .add("tables", tables(users))
                .add("removals", removals(summary.namespace(), removals));
    }

    private static JsonArrayBuilder tables(List<User> users) {
        var rows = JSON.createArrayBuilder();
        users.stream()
                .filter(User::isActive)
                .flatMap(user -> user.cache().tables().stream())
                .collect(Collectors.toMap(Table::name, Table::evicted, Long::sum))
                .entrySet()
                .stream()
                .map(sum -> new Table(sum.getKey(), sum.getValue()))
                .sorted(Table.MOST_FIRST)
                .forEach(table -> rows.add(
                        JSON.createObjectBuilder().add("name", table.name()).add("evicted", table.evicted())));
        return rows;
    }

    private JsonArrayBuilder removals(Namespace namespace, CacheRemovals removals) {
        var rows = JSON.createArrayBuilder();
        for (var row : removals.of(
                namespace, !LocalInstances.of(namespace, view, reports).ids().isEmpty())) {
            var json = JSON.createObjectBuilder()
                    .add("time", time(row.millis()))
                    .add("kind", row.kind().name().toLowerCase(Locale.ROOT))
                    .add("by", row.by())
                    .add("count", row.count())
                    .add("entries", row.entries());
            if (!row.tag().isEmpty()) {
                json.add("tag", row.tag());
            }
            rows.add(row.reason().isEmpty() ? json : json.add("reason", row.reason()));
        }
        return rows;
    }

    private JsonObjectBuilder overview(NamespaceSummary summary, List<User> users, CacheTrend trend) {
        var active = users.stream().filter(User::isActive).toList();
        var others = unreported(summary.namespace(), users);
        var rates = JSON.createArrayBuilder();
        trend.minutes()
                .forEach(minute -> minute.hitRate().ifPresentOrElse(rate -> rates.add(rounded(rate)), rates::addNull));
        var cache = JSON.createObjectBuilder()
                .add("namespace", summary.namespace().name())
                .add(
                        "modes",
                        sorted(Stream.concat(
                                active.stream().map(user -> user.cache().mode()),
                                others.stream().map(Client::mode))))
                .add(
                        "applications",
                        sorted(active.stream().map(user -> user.instance().application())))
                .add("instanceCount", active.size() + others.size())
                .add("entries", summary.entries())
                .add("bytes", summary.bytes())
                .add(
                        "localEntries",
                        active.stream()
                                .mapToLong(user -> user.cache().localEntries())
                                .sum())
                .add("source", trend.isReported() ? "instances" : "members")
                .add("lastMinute", counts(trend.lastMinute()))
                .add("recent", counts(trend.recent()))
                .add("hitRates", rates)
                .add(
                        "delays",
                        users.stream().mapToLong(this::delaysOf).sum()
                                + delays.stream().filter(others::contains).count());
        if (summary.eviction().maxAgeMillis() != 0) {
            cache.add(
                    MaxAgeResource.MAX_AGE,
                    Duration.ofMillis(summary.eviction().maxAgeMillis()).toString());
        }
        trend.fellAt().ifPresent(minute -> cache.add("fellAt", minute(minute)));
        trend.outageAt().ifPresent(minute -> cache.add("outageAt", minute(minute)));
        flag(cache, "noHits", trend.hasNoHits());
        flag(cache, "private", users.stream().anyMatch(user -> user.cache().isPrivate()));
        return flag(
                cache,
                "slowInstance",
                isSlow(client -> others.contains(client)
                        || active.stream().anyMatch(user -> subscriberOf(user).test(client))));
    }

    private static JsonObjectBuilder flag(JsonObjectBuilder json, String name, boolean isSet) {
        return isSet ? json.add(name, true) : json;
    }

    private OptionalLong lagMillis(Predicate<Client> instance) {
        return lagsMillis.entrySet().stream()
                .filter(lag -> instance.test(lag.getKey()))
                .mapToLong(Map.Entry::getValue)
                .max();
    }

    private static Predicate<Client> subscriberOf(User user) {
        return client -> user.cache().isLocal() && client.belongsTo(user);
    }

    /** If all instances are slow, the network or the leader is to blame. */
    private boolean isSlow(Predicate<Client> instance) {
        long own = lagMillis(instance).orElse(0);
        return own >= SLOW_MILLIS
                && (lagsMillis.size() == 1 || own >= SLOW_FACTOR * Collections.min(lagsMillis.values()));
    }

    private JsonObjectBuilder withLag(JsonObjectBuilder json, Predicate<Client> instance) {
        lagMillis(instance).ifPresent(millis -> json.add("confirmMillis", millis));
        return flag(json, "slow", isSlow(instance));
    }

    /** Returns the clients that writers wait for, and of which this member has no report. */
    private List<Client> unreported(Namespace namespace, List<User> users) {
        var holders = view.loans().holders().stream()
                .filter(holder -> holder.namespaces().contains(namespace))
                .map(holder -> new Client(holder.author(), holder.client(), COHERENT));
        var subscribers = view.subscriptions().all().stream()
                .filter(subscriber -> subscriber.has(namespace))
                .map(one -> new Client(one.author(), one.client(), InstanceReport.Cache.LOCAL));
        return Stream.concat(holders, subscribers)
                .filter(client -> users.stream().noneMatch(client::belongsTo))
                .distinct()
                .toList();
    }

    private JsonObjectBuilder reporting(User user) {
        var instance = user.instance();
        var cache = user.cache();
        var ended = cache.closed() ? "closed" : "silent";
        var json = instance(
                        instance.id(),
                        new Client(user.author(), instance.clientName(0), cache.mode()),
                        user.isActive() ? "active" : ended)
                .add("application", instance.application())
                .add("host", instance.host())
                .add("pid", instance.pid())
                .add("version", instance.version())
                .add("lastContact", time(user.contactMillis()))
                .add("localEntries", cache.localEntries())
                .add("delays", delaysOf(user))
                .add("recent", counts(user.recent()));
        withLag(json, subscriberOf(user));
        return cache.problem().isEmpty() ? json : json.add("problem", cache.problem());
    }

    private static JsonObjectBuilder instance(String id, Client client, String state) {
        return JSON.createObjectBuilder()
                .add("id", id)
                .add("name", ClientInstance.nameOf(client.name()))
                .add("subject", client.author().subject())
                .add("mode", client.mode())
                .add("state", state);
    }

    private long delaysOf(User user) {
        return delays.stream()
                .filter(late ->
                        late.belongsTo(user) && late.mode().equals(user.cache().mode()))
                .count();
    }

    private static JsonObjectBuilder counts(CacheCounts counts) {
        var json = JSON.createObjectBuilder();
        for (var count : Count.values()) {
            json.add(count.member(), counts.get(count));
        }
        counts.hitRate().ifPresent(rate -> json.add("hitRate", rounded(rate)));
        return json;
    }

    private static double rounded(double rate) {
        return Math.rint(rate * 10_000) / 10_000;
    }

    private static JsonArrayBuilder sorted(Stream<String> texts) {
        return JSON.createArrayBuilder(texts.distinct().sorted().toList());
    }

    private String minute(int position) {
        return time(
                (nowMillis / CacheTrend.MINUTE_MILLIS - CacheTrend.MINUTES + 1 + position) * CacheTrend.MINUTE_MILLIS);
    }

    private static String time(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }
}
