package io.concord.server.http.caches;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.core.model.Entry;
import io.concord.core.model.Namespace;
import io.concord.core.protocol.readable.LocalMatches;
import io.concord.core.protocol.readable.ReadableKey;
import io.concord.core.protocol.readable.Structure;
import io.concord.server.http.entries.EntryJson;
import io.concord.server.service.StoreService;
import jakarta.json.JsonObjectBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Writes cached entries as people read them. */
record CachedEntryJson(StoreService store, Namespace namespace) {
    JsonObjectBuilder shared(Entry entry, Structure excerpt) {
        var object = named(
                        ReadableKey.of(entry).text(), entry.key().text(), excerpt.line(LocalMatches.SUMMARY_CHARS_MAX))
                .add("bytes", entry.value().size())
                .add("author", entry.author().subject())
                .add("lastModified", Instant.ofEpochMilli(entry.writtenMillis()).toString());
        if (!entry.tags().isEmpty()) {
            object.add("tags", JSON.createArrayBuilder(entry.tags().texts()));
        }
        return new EntryJson(store, Optional.of(namespace)).addExpiry(object, entry);
    }

    JsonObjectBuilder local(LocalMatches.Row row, List<String> instances) {
        return named(row.key(), row.storedKey(), row.summary())
                .add("local", true)
                .add(
                        "instances",
                        JSON.createArrayBuilder(instances.stream().sorted().toList()));
    }

    private JsonObjectBuilder named(String key, String storedKey, String summary) {
        return JSON.createObjectBuilder()
                .add("namespace", namespace.name())
                .add("key", key)
                .add("storedKey", storedKey)
                .add("summary", summary);
    }

    static JsonObjectBuilder value(Structure excerpt) {
        var object = JSON.createObjectBuilder();
        if (!excerpt.name().isEmpty()) {
            object.add("name", excerpt.name());
        }
        if (!excerpt.type().isEmpty()) {
            object.add("type", excerpt.type());
        }
        var fields = JSON.createArrayBuilder();
        for (var part : excerpt.parts()) {
            if (part.equals(Structure.OMITTED)) {
                object.add("truncated", true);
            } else {
                fields.add(value(part));
            }
        }
        return switch (excerpt.kind()) {
            case HIDDEN -> object.add("hidden", true);
            case LITERAL, STRING, OMITTED -> object.add("text", excerpt.text());
            default -> object.add("fields", fields);
        };
    }
}
