package io.concord.cli.caches;

import io.concord.cli.console.JsonValues;
import io.concord.cli.console.Table;
import jakarta.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.Map;

/** The counts of one cache, with a row for each period. */
final class CountTables {
    private final Map<String, JsonObject> periods = new LinkedHashMap<>();

    CountTables(JsonObject cache) {
        periods.put("last 1m", cache.getJsonObject("lastMinute"));
        periods.put("last 5m", cache.getJsonObject("recent"));
        var minutes = CacheText.objects(cache, "minutes");
        int fall = minutes.stream().map(minute -> minute.get("time")).toList().indexOf(cache.get("fellAt"));
        if (fall > 0) {
            periods.put("minute of the fall", minutes.get(fall));
            periods.put("minute before", minutes.get(fall - 1));
        }
    }

    Table calls() {
        var table = new Table(
                "PERIOD",
                "HIT RATE",
                "HITS",
                "MISSES",
                "LOADS",
                "MEAN LOAD",
                "NOT STORED",
                "EXPIRED",
                "NO ROOM",
                "EVICTS",
                "CLEARS");
        periods.forEach((period, counts) -> table.row(
                period,
                CacheText.hitRate(counts),
                cell(counts, "hits"),
                cell(counts, "misses"),
                cell(counts, "loads"),
                CacheText.meanLoad(counts),
                cell(counts, "notStored"),
                cell(counts, "expired"),
                cell(counts, "evicted"),
                cell(counts, "removed"),
                cell(counts, "clears")));
        return table;
    }

    Table drops() {
        var table = new Table(
                "PERIOD", "EVICTED", "CLEARED", "EXPIRED", "NO ROOM", "AMBIGUOUS KEY", "ROLLBACK", "PRECAUTION");
        periods.forEach((period, counts) -> table.row(
                period,
                cell(counts, "droppedByEviction"),
                cell(counts, "droppedByClear"),
                cell(counts, "expired"),
                cell(counts, "evicted"),
                cell(counts, "droppedAsAmbiguous"),
                cell(counts, "droppedByRollback"),
                cell(counts, "droppedAsPrecaution")));
        return table;
    }

    private static String cell(JsonObject counts, String name) {
        return JsonValues.text(counts.get(name));
    }
}
