package io.concord.cli.caches;

import io.concord.cli.console.JsonValues;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.Locale;

/** Reads and formats the members of answers about caches. A missing member counts as zero or empty. */
final class CacheText {
    private static final String BARS = "▁▂▃▄▅▆▇█";
    private static final int NAMES_MAX = 10;

    private CacheText() {}

    static long number(JsonObject object, String name) {
        return object.get(name) instanceof JsonNumber number ? number.longValue() : 0;
    }

    static List<JsonObject> objects(JsonObject object, String name) {
        return object.containsKey(name) ? JsonValues.objects(object, name) : List.of();
    }

    static String list(JsonObject object, String name) {
        return object.containsKey(name)
                ? String.join(", ", object.getJsonArray(name).getValuesAs(JsonValues::text))
                : "";
    }

    /** Like {@link #list}, but names only the first instances of a fleet. */
    static String instances(JsonObject object, String name) {
        var all = object.getOrDefault(name, JsonValue.EMPTY_JSON_ARRAY)
                .asJsonArray()
                .getValuesAs(JsonValues::text);
        return all.size() <= NAMES_MAX
                ? String.join(", ", all)
                : String.join(", ", all.subList(0, NAMES_MAX)) + " and " + (all.size() - NAMES_MAX) + " more";
    }

    static String entries(long count) {
        return count + (count == 1 ? " entry" : " entries");
    }

    static String spared(JsonObject answer) {
        long spared = number(answer, "spared");
        return spared == 0 ? "" : "\nLeft unchanged: " + entries(spared) + " that no cache wrote";
    }

    static String hitRate(JsonObject counts) {
        return counts.get("hitRate") instanceof JsonNumber rate
                ? String.format(Locale.ROOT, "%.1f%%", 100 * rate.doubleValue())
                : "no calls";
    }

    static String meanLoad(JsonObject counts) {
        long loads = number(counts, "loads");
        return loads == 0 ? "" : number(counts, "loadMillis") / loads + "ms";
    }

    /** Returns a bar for each rate from 0 to 1, and a dot for each null. */
    static String plot(List<JsonValue> rates) {
        var plot = new StringBuilder();
        rates.forEach(one -> plot.append(
                one instanceof JsonNumber rate
                        ? BARS.charAt((int) Math.round(rate.doubleValue() * (BARS.length() - 1)))
                        : '·'));
        return plot.toString();
    }
}
