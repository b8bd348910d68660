package io.concord.cli.caches;

import io.concord.cli.console.JsonValues;
import io.concord.cli.console.Table;
import io.concord.core.model.Escaped;
import io.concord.core.protocol.Durations;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The answer of {@code GET /v1/caches} for people. Ages count from the node's time, because this machine's clock may differ. */
record CacheReport(JsonObject answer) {
    private static final int INSTANCES_MAX = 50;
    private static final int PROBLEMS_MAX = 10;

    private static final Comparator<JsonObject> TROUBLE_FIRST = Comparator.<JsonObject>comparingLong(
                    one -> -CacheText.number(one, "delays"))
            .thenComparing(one -> cell(one, "state").equals("closed"))
            .thenComparing(one -> !one.containsKey("slow"))
            .thenComparing(
                    one -> !one.containsKey("problem") && cell(one, "state").equals("active"));

    /** @param order the recent count whose highest comes first; empty for the order of the answer */
    String overview(String order) {
        var caches = JsonValues.objects(answer, "caches").stream()
                .sorted(Comparator.comparingLong(cache -> -CacheText.number(cache.getJsonObject("recent"), order)))
                .toList();
        if (caches.isEmpty()) {
            return "no caches that you may read; a cache appears when an application first uses it";
        }
        var table = new Table(
                "CACHE",
                "MODE",
                "APPLICATIONS",
                "INSTANCES",
                "ENTRIES",
                "HITS 1m",
                "HITS 5m",
                "LOADS 5m",
                "LOAD TIME 5m",
                "NOTE");
        for (var cache : caches) {
            var recent = cache.getJsonObject("recent");
            table.row(
                    cache.getString("namespace"),
                    modes(cache),
                    CacheText.list(cache, "applications"),
                    cell(cache, "instanceCount"),
                    size(cache),
                    CacheText.hitRate(cache.getJsonObject("lastMinute")),
                    CacheText.hitRate(recent),
                    cell(recent, "loads"),
                    CacheText.number(recent, "loadMillis") + "ms",
                    String.join("; ", notes(cache)));
        }
        return table + limits();
    }

    private static String modes(JsonObject cache) {
        var modes = CacheText.list(cache, "modes");
        return cache.containsKey("private") ? modes + (modes.isEmpty() ? "" : ", ") + "private" : modes;
    }

    String details() {
        var cache = JsonValues.objects(answer, "caches").get(0);
        var heading =
                new ArrayList<>(List.of(Escaped.text(cache.getString("namespace")) + ", entries: " + size(cache)));
        notes(cache).forEach(note -> heading.add("! " + note));
        var instances = CacheText.objects(cache, "instances").stream()
                .sorted(TROUBLE_FIRST)
                .toList();
        int unlisted = instances.size() - INSTANCES_MAX;
        instances.stream()
                .filter(one -> one.containsKey("problem"))
                .limit(PROBLEMS_MAX)
                .forEach(one ->
                        heading.add(Escaped.text("! " + one.getString("name") + ": " + one.getString("problem"))));
        return String.join("\n", heading) + "\n\nHit rate per minute (▁ 0%, █ 100%, · no calls)\n1h ago "
                + CacheText.plot(cache.getJsonArray("hitRates")) + " now\n\n"
                + counts(cache)
                + section(
                        "Instances, with the counts of the last 5m",
                        instances(instances.stream().limit(INSTANCES_MAX).toList()))
                + (unlisted > 0 ? "\nand " + unlisted + " more; --output json lists all" : "")
                + section("Settings", settings(cache)) + tables(cache)
                + section("Latest evictions and clears", removals(cache))
                + limits();
    }

    private static String section(String title, Table table) {
        var text = table.toString();
        return "\n\n" + title + (text.contains("\n") ? "\n" + text : ": none");
    }

    private List<String> notes(JsonObject cache) {
        var notes = new ArrayList<String>();
        if (cache.containsKey("outageAt")) {
            notes.add("outage " + ago(cache, "outageAt"));
        }
        if (CacheText.number(cache.getJsonObject("recent"), "wrongHits") > 0) {
            notes.add("verify found wrong values");
        }
        if (cache.containsKey("noHits")) {
            notes.add("never has a hit");
        }
        if (cache.containsKey("slowInstance")) {
            notes.add("an instance confirms slowly");
        }
        if (cache.containsKey("fellAt")) {
            notes.add("hit rate fell " + ago(cache, "fellAt"));
        }
        if (CacheText.number(cache, "delays") > 0) {
            notes.add("an instance delayed writers");
        }
        if (CacheText.number(cache.getJsonObject("recent"), "notStored") > 0) {
            notes.add("loaded values were not stored");
        }
        if (cache.containsKey("maxAge")) {
            notes.add("max-age " + Durations.compact(Duration.parse(cache.getString("maxAge"))));
        }
        if (cache.getString("source").equals("members")) {
            notes.add("no instance reports, so only reads of the cluster count");
        }
        return notes;
    }

    private String limits() {
        boolean isYoung = answer.containsKey("since") && age(answer, "since").toHours() < 1;
        return (isYoung ? "\n\nThis node began to count " + ago(answer, "since") + "." : "")
                + (answer.getBoolean("incomplete", false)
                        ? "\n\nSome instances are missing: the node has no room for their reports."
                        : "");
    }

    private static String size(JsonObject cache) {
        if (CacheText.number(cache, "localEntries") == 0) {
            return cell(cache, "entries");
        }
        return (CacheText.number(cache, "entries") == 0 ? "" : cell(cache, "entries") + " + ")
                + cell(cache, "localEntries") + " local";
    }

    private static String counts(JsonObject cache) {
        var tables = new CountTables(cache);
        boolean isLocal = CacheText.objects(cache, "instances").stream()
                .anyMatch(one -> cell(one, "mode").equals("local"));
        return tables.calls() + (isLocal ? section("Dropped values, in all instances together", tables.drops()) : "");
    }

    private Table instances(List<JsonObject> instances) {
        var table = new Table(
                "INSTANCE",
                "SUBJECT",
                "CLIENT",
                "MODE",
                "CONTACT",
                "HIT RATE",
                "EVICTS",
                "CLEARS",
                "DELAYED WRITERS 10m",
                "CONFIRMS IN");
        for (var one : instances) {
            var recent = one.getOrDefault("recent", JsonValue.EMPTY_JSON_OBJECT).asJsonObject();
            var state = one.getString("state");
            table.row(
                    cell(one, "name"),
                    cell(one, "subject"),
                    cell(one, "version"),
                    cell(one, "mode"),
                    ago(one, "lastContact") + (state.equals("active") ? "" : " (" + state + ")"),
                    recent.isEmpty() ? "" : CacheText.hitRate(recent),
                    cell(recent, "removed"),
                    cell(recent, "clears"),
                    cell(one, "delays"),
                    one.containsKey("confirmMillis")
                            ? cell(one, "confirmMillis") + (one.containsKey("slow") ? "ms (slow)" : "ms")
                            : "");
        }
        return table;
    }

    private static Table settings(JsonObject cache) {
        var table = new Table("SETTING", "VALUE", "ORIGIN", "APPLICATIONS", "OVERRIDDEN BY");
        CacheText.objects(cache, "settings")
                .forEach(one -> table.row(
                        cell(one, "name"),
                        cell(one, "value"),
                        cell(one, "origin"),
                        CacheText.list(one, "applications"),
                        cell(one, "overriddenBy")));
        return table;
    }

    private static String tables(JsonObject cache) {
        var tables = CacheText.objects(cache, "tables");
        var table = new Table("TABLE", "EVICTED VALUES");
        tables.forEach(one -> table.row(cell(one, "name"), cell(one, "evicted")));
        return tables.isEmpty() ? "" : section("Followed tables (* is a change of any table)", table);
    }

    private Table removals(JsonObject cache) {
        var table = new Table("WHEN", "WHAT", "BY", "REQUESTS", "ENTRIES IN CLUSTER", "REASON");
        CacheText.objects(cache, "removals")
                .forEach(one -> table.row(
                        ago(one, "time"),
                        (cell(one, "kind") + " " + cell(one, "tag")).strip(),
                        cell(one, "by"),
                        cell(one, "count"),
                        cell(one, "entries"),
                        cell(one, "reason")));
        return table;
    }

    private String ago(JsonObject object, String name) {
        if (!object.containsKey(name)) {
            return "";
        }
        var age = age(object, name);
        if (age.toMinutes() < 2) {
            return Math.max(0, age.toSeconds()) + "s ago";
        }
        return age.toHours() < 2 ? age.toMinutes() + "m ago" : age.toHours() + "h ago";
    }

    private Duration age(JsonObject object, String name) {
        return Duration.between(Instant.parse(object.getString(name)), Instant.parse(answer.getString("time")));
    }

    private static String cell(JsonObject object, String name) {
        return JsonValues.text(object.get(name));
    }
}
