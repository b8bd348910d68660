package io.concord.it.transactions;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The answer to a command: wrong results of cached methods, and counters by name. */
public record Report(List<String> errors, Map<String, Integer> counts) {
    public static final Report EMPTY = new Report(List.of(), Map.of());
    public static final String COMMITS = "commits";
    public static final String ROLLBACKS = "rollbacks";
    public static final String LOADS = "loads";
    public static final String CHECKS = "checks";
    static final String CONFLICTS = "conflicts";

    /** Returns the name of the counter for hits of local or shared values. */
    public static String hits(String values) {
        return values + " hits";
    }

    /** Reads a {@link #line}. */
    public static Report parse(String line) {
        var parts = line.split("\\|", -1);
        var counts = fields(parts[1])
                .map(field -> field.split("=", -1))
                .collect(Collectors.toMap(pair -> pair[0], pair -> Integer.valueOf(pair[1])));
        return new Report(fields(parts[0]).toList(), counts);
    }

    private static Stream<String> fields(String text) {
        return Stream.of(text.split(";", -1)).filter(field -> !field.isEmpty());
    }

    String line() {
        return String.join(";", errors) + "|"
                + counts.entrySet().stream()
                        .map(count -> count.getKey() + "=" + count.getValue())
                        .collect(Collectors.joining(";"));
    }

    public int count(String name) {
        return counts.getOrDefault(name, 0);
    }

    public Report plus(Report other) {
        var sums = new TreeMap<>(counts);
        other.counts.forEach((name, count) -> sums.merge(name, count, Integer::sum));
        return new Report(Stream.concat(errors.stream(), other.errors.stream()).toList(), sums);
    }
}
