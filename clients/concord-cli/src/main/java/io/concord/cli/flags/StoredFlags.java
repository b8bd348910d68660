package io.concord.cli.flags;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.JsonValues;
import io.concord.cli.remote.RemoteAnswer;
import io.concord.core.flags.Budget;
import io.concord.core.flags.Document;
import io.concord.core.flags.FlagSet;
import io.concord.core.flags.Node;
import io.concord.core.flags.SharedRules;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.Headers;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.transport.Request;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.Optional;
import java.util.function.Function;

/** The entries below the prefix of some flags. Their keys are given without the prefix. */
record StoredFlags(Function<Request, RemoteAnswer> cluster, String prefix) {

    record Entry(Document document, long revision) {}

    Optional<Entry> get(String key) {
        try {
            var answer = cluster.apply(Request.get(Routes.KV).with(QueryParameters.KEY, prefix + key));
            return Optional.of(new Entry(
                    Document.ofJson(answer.text()),
                    RemoteAnswer.revision(answer.headers()).orElseThrow()));
        } catch (CommandFailure e) {
            if (e.is(ErrorCode.NOT_FOUND)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Returns the stored shared rules if the JSON refers to any. Otherwise sends no request. */
    SharedRules sharedRulesFor(Node json) {
        return SharedRules.references(json).isEmpty()
                ? SharedRules.none()
                : get(SharedRules.KEY)
                        .map(entry -> new SharedRules(entry.document()))
                        .orElseGet(SharedRules::none);
    }

    /** Returns all flags as of one revision. */
    FlagSet all() {
        var answer = cluster.apply(Request.get(Routes.KV)
                .withHeader("Accept", "application/x-ndjson")
                .with(QueryParameters.PREFIX, prefix));
        var entries = new HashMap<String, Document>();
        try {
            for (var line : answer.text().lines().toList()) {
                var entry = JsonValues.object(line);
                entries.put(entry.getString("key").substring(prefix.length()), document(entry));
            }
            if (entries.size()
                    < answer.headers().firstValueAsLong(Headers.COUNT).orElse(0)) {
                throw new IOException("the connection was closed");
            }
        } catch (IOException e) {
            throw CommandFailure.unavailable("the list of flags is incomplete: " + e.getMessage());
        }
        entries.remove("");
        return FlagSet.of(entries);
    }

    private static Document document(JsonObject entry) {
        return switch (entry.getString("encoding")) {
            case "base64" -> document(Base64.getDecoder().decode(entry.getString("value")));
            case "json" -> Document.ofJson(entry.getString("original", String.valueOf(entry.get("value"))));
            default -> Document.ofJson(entry.getString("value"));
        };
    }

    /** Reads the value of an entry as the provider does. */
    static Document document(byte[] value) {
        return Document.ofJson(value, Budget.UNLIMITED);
    }
}
