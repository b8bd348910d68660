package io.concord.cli.store;

import io.concord.cli.console.JsonValues;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the settings of a namespace. */
final class NamespaceSettingsOptions {
    private static final List<String> REPLACED_TOGETHER = List.of("defaultTtl", "maxEntries", "maxBytes");

    enum Choice {
        TRUE,
        FALSE,
        UNSET
    }

    @Option(
            names = "--default-ttl",
            paramLabel = "TIME",
            description = "Default time to live of its entries; never for none.")
    private @Nullable String defaultTtl;

    @Option(
            names = "--max-entries",
            paramLabel = "NUMBER",
            description = "Maximum number of entries; 0 removes your limit.")
    private @Nullable Long maxEntries;

    @Option(
            names = "--max-bytes",
            paramLabel = "BYTES",
            description = "Maximum number of bytes of all keys and values; 0 removes your limit.")
    private @Nullable Long maxBytes;

    @Option(
            names = "--evictable",
            paramLabel = "CHOICE",
            description =
                    "Whether it evicts entries to make room: true, false, or unset to let the application decide.")
    private @Nullable Choice evictable;

    boolean setsDefaultTtl() {
        return defaultTtl != null && !defaultTtl.equals("never");
    }

    /** Returns the request body for the given options alone. */
    JsonObject json() {
        return over(JsonValue.EMPTY_JSON_OBJECT);
    }

    /** Returns the existing settings that a request with a limit would remove. */
    static JsonObjectBuilder repeating(JsonObject existing) {
        var body = Json.createObjectBuilder();
        REPLACED_TOGETHER.stream().filter(existing::containsKey).forEach(name -> body.add(name, existing.get(name)));
        return body;
    }

    /** Returns a request body that also repeats those existing settings that the server would otherwise remove. */
    JsonObject over(JsonObject existing) {
        var body = Json.createObjectBuilder();
        boolean removesTtl = "never".equals(defaultTtl);
        if (removesTtl) {
            // A body without any limit would leave the time to live as it is.
            body.add("maxEntries", 0);
        }
        if (defaultTtl != null || maxEntries != null || maxBytes != null) {
            body.addAll(repeating(existing));
        }
        JsonValues.add(body, "defaultTtl", defaultTtl);
        JsonValues.add(body, "maxEntries", maxEntries);
        JsonValues.add(body, "maxBytes", maxBytes);
        if (evictable == Choice.UNSET) {
            body.addNull("evictable");
        } else if (evictable != null) {
            body.add("evictable", evictable == Choice.TRUE);
        }
        return (removesTtl ? body.remove("defaultTtl") : body).build();
    }
}
