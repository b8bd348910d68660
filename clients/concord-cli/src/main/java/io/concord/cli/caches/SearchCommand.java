package io.concord.cli.caches;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.JsonValues;
import io.concord.cli.console.ShellText;
import io.concord.cli.console.Table;
import io.concord.core.model.Escaped;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.core.protocol.readable.ReadableKey;
import io.concord.transport.Request;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that searches cached values, in the cluster and in the instances. */
abstract class SearchCommand extends CacheSubcommand {
    static final String KEY_TEXT =
            "The whole key, as 'concord cache find' shows it. Quotes and brackets are optional: 4711,EUR.";

    private static final String ENTRIES = "entries";

    static Request searchFor(@Nullable String text, @Nullable String cache, int limit) {
        return Request.get(Routes.CACHES + "/entries")
                .with(QueryParameters.SEARCH, text)
                .with(QueryParameters.NAMESPACE, cache)
                .with(QueryParameters.LIMIT, limit);
    }

    /** Warns of silent instances and of a search that ran out of time. Returns true if there was neither. */
    boolean checkCoverage(JsonObject found) {
        var silent = CacheText.instances(found, "unanswered");
        if (!silent.isEmpty()) {
            terminal()
                    .warn("these instances gave no complete answer, and may have other values: "
                            + Escaped.text(silent));
        }
        boolean isIncomplete = found.getBoolean("incomplete", false);
        if (isIncomplete) {
            terminal().warn("the search ran out of time, so more values may match");
        }
        return silent.isEmpty() && !isIncomplete;
    }

    void warnOfPrivateCaches(JsonObject found) {
        var hidden = CacheText.list(found, "private");
        if (!hidden.isEmpty()) {
            terminal()
                    .warn("these caches are private, so their instances show no keys and values: "
                            + Escaped.text(hidden));
        }
    }

    static String place(JsonObject entry) {
        return entry.getBoolean("local", false) ? CacheText.instances(entry, "instances") : "cluster";
    }

    @Command(
            name = "find",
            description = {
                "Searches the keys and tags of all caches.",
                "Instances with local values take a few seconds to answer."
            },
            exitCodeList = {ExitCodes.OK_TEXT + ", even if nothing matched", CacheSubcommand.NO_CACHE_TEXT})
    static final class Find extends SearchCommand {
        @Parameters(arity = "0..1", paramLabel = "TEXT", description = "Part of a key, or a tag (default: all values).")
        private @Nullable String text;

        @Option(
                names = {"-n", "--cache"},
                paramLabel = "CACHE",
                description = "Search only this cache.")
        private @Nullable String cache;

        @Option(names = "--tag", paramLabel = "TAG", description = "Only values with exactly this tag.")
        private @Nullable String tag;

        @Option(
                names = "--limit",
                paramLabel = "COUNT",
                description = "Maximum number of values, up to 1000 (default: ${DEFAULT-VALUE}).")
        private int limit = 100;

        @Override
        public Integer call() {
            var answer = sendToInstances(searchFor(text, cache, limit).with(QueryParameters.TAG, tag));
            show(
                    answer,
                    ENTRIES,
                    entries -> entries.isEmpty()
                            ? "nothing found; the search covers keys and tags, not the fields of values"
                            : table(entries));
            var found = answer.json();
            checkCoverage(found);
            warnOfPrivateCaches(found);
            if (found.getBoolean("more")) {
                terminal().warn("the list is not complete; give a longer text, --cache or a higher --limit");
            }
            return ExitCodes.OK;
        }

        private static Table table(List<JsonObject> entries) {
            var table = new Table("CACHE", "KEY", "HELD BY", "TAGS", "VALUE");
            for (var entry : entries) {
                int holders = entry.getOrDefault("instances", JsonValue.EMPTY_JSON_ARRAY)
                        .asJsonArray()
                        .size();
                table.row(
                        entry.getString("namespace"),
                        entry.getString("key"),
                        holders > 1 ? holders + " instances" : place(entry),
                        holders > 0 ? "(unknown)" : CacheText.list(entry, "tags"),
                        entry.getString("summary", ""));
            }
            return table;
        }
    }

    @Command(
            name = "get",
            description = "Shows the fields of a cached value, with secrets hidden.",
            exitCodeList = "7:the cache does not exist or is private, or the key is not cached")
    static final class Get extends SearchCommand {
        private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}_.@-]{1,64}");
        private static final int CANDIDATES_MAX = 1_000;

        @Parameters(index = "0", paramLabel = "CACHE", description = "Name of the cache.")
        private String cache = "";

        @Parameters(index = "1", paramLabel = "KEY", description = KEY_TEXT)
        private String key = "";

        @Override
        public Integer call() {
            var rows = lookUp();
            for (var stored : rows.stream()
                    .map(row -> row.getString("storedKey"))
                    .distinct()
                    .toList()) {
                var request = Request.get(Routes.CACHES + "/entry")
                        .with(QueryParameters.NAMESPACE, cache)
                        .with(QueryParameters.KEY, stored);
                show(sendToInstances(request), entry -> describe(entry, rows));
            }
            return ExitCodes.OK;
        }

        /** Searches for the first word, because the punctuation is optional. The whole key helps if that word is too common. */
        private List<JsonObject> lookUp() {
            var word = WORD.matcher(key)
                    .results()
                    .map(MatchResult::group)
                    .findFirst()
                    .orElse(key);
            var found = sendToInstances(searchFor(word, cache, CANDIDATES_MAX)).json();
            boolean isCut = found.getBoolean("more");
            if (isCut && matches(found).isEmpty() && !word.equals(key)) {
                found = sendToInstances(searchFor(key, cache, CANDIDATES_MAX)).json();
            }
            int exitCode = checkCoverage(found) ? ExitCodes.NOT_FOUND : ExitCodes.UNAVAILABLE;
            var rows = matches(found);
            if (rows.isEmpty() && !CacheText.list(found, "private").isEmpty()) {
                throw new CommandFailure(
                        exitCode,
                        "the cache '" + cache + "' is private, so its instances show no keys and values;"
                                + " to see them, set contents=visible for this cache in the application");
            }
            warnOfPrivateCaches(found);
            if (rows.isEmpty()) {
                throw new CommandFailure(
                        exitCode,
                        "the key '" + key + "' was not found in '" + cache + "'; give the whole key"
                                + (isCut ? " with its quotes and brackets" : "")
                                + ", as this shows it: concord cache find " + ShellText.quote(word));
            }
            return rows;
        }

        private List<JsonObject> matches(JsonObject found) {
            return JsonValues.objects(found, ENTRIES).stream()
                    .filter(row -> Escaped.text(row.getString("key")).equals(key)
                            || ReadableKey.of(row.getString("storedKey")).isTypedAs(key))
                    .toList();
        }

        private static String describe(JsonObject entry, List<JsonObject> rows) {
            var lines = new ArrayList<>(List.of("key:      " + entry.getString("key"), "held by:  " + place(entry)));
            if (entry.containsKey("lastModified")) {
                lines.add("written:  " + entry.getString("lastModified") + " by " + entry.getString("author", "?"));
                lines.add("expires:  " + entry.getString("expires", "never"));
                lines.add("tags:     " + CacheText.list(entry, "tags"));
            }
            addField(lines, "", "value:    ", entry.getJsonObject("value"));
            rows.stream()
                    .filter(row -> row.getString("storedKey").equals(entry.getString("storedKey"))
                            && !row.getString("summary", "").equals(entry.getString("summary", "")))
                    .forEach(row -> lines.add("another value in " + place(row) + ": " + row.getString("summary", "")));
            return lines.stream().map(Escaped::text).collect(Collectors.joining("\n"));
        }

        private static void addField(List<String> lines, String indent, String label, JsonObject node) {
            var text =
                    node.getBoolean("hidden", false) ? "(hidden)" : node.getString("text", node.getString("type", ""));
            lines.add(indent + label + text + (node.getBoolean("truncated", false) ? " (shortened)" : ""));
            for (var field : CacheText.objects(node, "fields")) {
                addField(
                        lines, indent + "  ", field.containsKey("name") ? field.getString("name") + ": " : "- ", field);
            }
        }
    }
}
