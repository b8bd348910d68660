package io.concord.cli.store;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.InputFile;
import io.concord.cli.console.JsonValues;
import io.concord.cli.console.NodeLimits;
import io.concord.core.format.SavedText;
import io.concord.core.format.Utf8;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The input of {@code concord txn}.
 *
 * @param json the transaction
 * @param isOfEntries whether the input had entries, which the transaction puts back
 */
record TransactionText(String json, boolean isOfEntries) {
    static final String USE_IMPORT = ". To load entries, use 'concord import FILE'";

    private static final Pattern EMPTY = Pattern.compile("\\s*\\{\\s*}\\s*");
    private static final String WHAT = "the transaction";
    private static final String LIMIT =
            "for any request, and by default 4194304 for the keys and values (concord.limits.transaction-bytes-max)";

    /** Reads a transaction, or entries: several with a line each, or one that an editor has formatted. */
    static TransactionText read(InputFile file) {
        byte[] bytes;
        try {
            bytes = file.bytes(NodeLimits.BODY_BYTES_MAX, LIMIT);
        } catch (IOException e) {
            throw file.unsendable(WHAT, e);
        }
        try {
            return of(SavedText.decode(bytes));
        } catch (IOException e) {
            throw file.unreadable(WHAT, new IOException(e.getMessage() + USE_IMPORT, e));
        }
    }

    private static TransactionText of(String text) throws IOException {
        var first = text.lines().filter(line -> !line.isBlank()).findFirst().orElse("");
        if (object(first).containsKey("key")) {
            return puts(text.lines().toList());
        }
        var whole = object(JsonValues.checked(text, 1));
        if (whole.containsKey("key")) {
            return puts(List.of(text));
        }
        if (!EMPTY.matcher(text).matches()
                && Stream.of("compare", "then", "else").noneMatch(whole::containsKey)) {
            throw refused("the input is not a transaction: it must be a JSON object with 'compare', 'then' or 'else'");
        }
        return new TransactionText(text, false);
    }

    private static TransactionText puts(List<String> lines) throws IOException {
        var builders = Json.createBuilderFactory(null);
        var puts = new StringJoiner(",", "{\"then\":[", "]}");
        for (int line = 1; line <= lines.size(); line++) {
            var text = lines.get(line - 1);
            if (!text.isBlank()) {
                var entry = object(JsonValues.checked(text, line));
                if (!entry.containsKey("key") || !entry.containsKey("value")) {
                    throw refused(
                            "line " + line + " is not an entry with a key and a value, as 'list --values' prints them");
                }
                var put = builders.createObjectBuilder(entry)
                        .add("op", "put")
                        .build()
                        .toString();
                // UTF-8 would have a question mark in its place.
                if (Utf8.firstLoneSurrogate(put) >= 0) {
                    throw refused("line " + line + " has a lone surrogate; well-formed text is required");
                }
                puts.add(put);
            }
        }
        return new TransactionText(puts.toString(), true);
    }

    /** Returns an empty object for any other text. */
    private static JsonObject object(String text) {
        try {
            return JsonValues.object(text);
        } catch (IOException e) {
            return JsonValue.EMPTY_JSON_OBJECT;
        }
    }

    private static CommandFailure refused(String cause) {
        return new CommandFailure(ExitCodes.REFUSED, cause + USE_IMPORT);
    }
}
