package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.keys.TokenGroup;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/** Base class of the tests of the history. Each test has keys of its own below {@code config/}, whose history is kept by default. */
abstract class HistoryContract {
    final Host host;
    final Client writer;
    final Client reader;
    final Client admin;

    /** The prefix of the keys of this test. */
    final String at = "config/" + UUID.randomUUID() + "/";

    private final List<String> policies = new ArrayList<>();

    HistoryContract(Host host) {
        this.host = host;
        this.writer = host.client("n1", TokenGroup.WRITER);
        this.reader = host.client("n2", TokenGroup.READER);
        this.admin = host.client("n3", TokenGroup.ADMIN);
    }

    @AfterEach
    final void deleteEntriesAndPolicies() throws IOException {
        ok(admin.send("DELETE", "/v1/kv?prefix=" + at, null));
        for (var prefix : policies) {
            ok(admin.send("DELETE", "/v1/history/policies?prefix=" + prefix, null));
        }
    }

    /** Puts a text, and returns the revision of the commit. */
    final long put(String key, String value) throws IOException {
        return Client.revision(writer.put(at + key, value, "Content-Type", "text/plain"));
    }

    final JsonObject putPolicy(String prefix, String limits) throws IOException {
        policies.add(at + prefix);
        return ok(admin.send("PUT", "/v1/history/policies?prefix=" + at + prefix + "&" + limits, null));
    }

    /** Returns the body of an import whose entries are written as {@code key=value}. */
    final String entries(String... entries) {
        var array = Json.createArrayBuilder();
        for (var entry : entries) {
            var parts = entry.split("=", 2);
            array.add(Json.createObjectBuilder().add("key", at + parts[0]).add("value", parts[1]));
        }
        return Json.createObjectBuilder().add("entries", array).build().toString();
    }

    /** Imports entries that are written as {@code key=value}, and returns the revision of the commit. */
    final long commit(String... entries) throws IOException {
        return ok(writer.sendJson("POST", "/v1/import", entries(entries)))
                .getJsonNumber("revision")
                .longValue();
    }

    final JsonObject read(String target) throws IOException {
        return ok(reader.send("GET", target, null));
    }

    /** Returns the entries of this test as {@code key=value}. */
    final List<String> contents() throws IOException {
        return objects(read("/v1/kv?limit=10000&prefix=" + at), "entries").stream()
                .map(entry -> key(entry) + "=" + entry.getString("value"))
                .toList();
    }

    /** Returns the versions of an answer as {@code kind key=value}. */
    final List<String> versions(JsonObject answer) {
        return objects(answer, "versions").stream()
                .map(version -> version.getString("kind") + " " + key(version) + "=" + value(version, "entry"))
                .toList();
    }

    /** Returns the differences of an answer as {@code kind key before>after}. */
    final List<String> differences(JsonObject answer) {
        return objects(answer, "differences").stream()
                .map(one ->
                        one.getString("kind") + " " + key(one) + " " + value(one, "before") + ">" + value(one, "after"))
                .toList();
    }

    private String key(JsonObject owner) {
        return owner.getString("key").substring(at.length());
    }

    private static String value(JsonObject owner, String entry) {
        return owner.containsKey(entry) ? owner.getJsonObject(entry).getString("value", "?") : "";
    }

    /** Returns the numbers of created, updated, deleted and unchanged entries. */
    static List<Integer> numbers(JsonObject edited) {
        return Stream.of("created", "updated", "deleted", "unchanged")
                .map(edited::getInt)
                .toList();
    }

    static List<JsonObject> objects(JsonObject answer, String name) {
        return answer.getJsonArray(name).getValuesAs(JsonObject.class);
    }

    static JsonObject ok(HttpResponse<byte[]> response) {
        assertThat(response.statusCode()).as(() -> Client.text(response)).isEqualTo(200);
        return Client.json(response);
    }

    /** Checks the code of a refusal, and returns its explanation. */
    static String refused(String code, HttpResponse<byte[]> response) {
        assertThat(Client.json(response).getString("code", "none"))
                .as(() -> Client.text(response))
                .isEqualTo(code);
        return Client.json(response).getString("detail");
    }
}
