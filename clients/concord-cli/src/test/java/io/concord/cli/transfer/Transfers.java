package io.concord.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.Concord;
import io.concord.cli.Shell;
import io.concord.cli.console.JsonValues;
import io.concord.cli.console.Terminal;
import jakarta.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Runs commands with standard input and output. All tests of a class share one server, and each begins without entries. */
final class Transfers implements BeforeEachCallback, AfterAllCallback {
    final Shell shell = new Shell();

    /** The exit code and the output of a command. */
    record Ended(int code, String out, String err) {
        /** Returns the output of a command that must succeed. */
        String ok() {
            assertThat(code).as(err).isZero();
            return out;
        }

        /** Returns the messages of a command that must fail with this exit code. */
        String failed(int expected) {
            assertThat(code).as(out + err).isEqualTo(expected);
            assertThat(err).doesNotContain("unexpected");
            return err;
        }
    }

    /** Runs a command whose words are separated by blanks, and are followed by the arguments. */
    Ended run(String line, Object... arguments) {
        return piped("", line, arguments);
    }

    Ended piped(String input, String line, Object... arguments) {
        var words = new ArrayList<>(List.of(line.split(" ")));
        Arrays.stream(arguments).map(Object::toString).forEach(words::add);
        words.addAll(shell.access());
        var all = words.toArray(String[]::new);
        var bytes = new ByteArrayOutputStream();
        var out = new StringWriter();
        var err = new StringWriter();
        var in = new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8));
        int code = Concord.commandLine(Terminal.plain(out, err), in, bytes, all).execute(all);
        return new Ended(code, bytes.toString(StandardCharsets.UTF_8) + out, err.toString());
    }

    /** Stores texts, which follow their keys. */
    void given(String... keysAndValues) {
        var entries = JsonTokens.JSON.createArrayBuilder();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            entries.add(JsonTokens.JSON
                    .createObjectBuilder()
                    .add("key", keysAndValues[i])
                    .add("value", keysAndValues[i + 1]));
        }
        shell.json("POST", "/v1/import", "{\"entries\":" + entries.build() + "}");
    }

    /** Returns the entries as the server lists them, by their keys. */
    Map<String, JsonObject> entries(String namespace) {
        var entries = new TreeMap<String, JsonObject>();
        JsonValues.objects(shell.json("GET", "/v1/kv?limit=10000&namespace=" + namespace, ""), "entries")
                .forEach(entry -> entries.put(entry.getString("key"), entry));
        return entries;
    }

    JsonObject entry(String key) {
        return Objects.requireNonNull(entries("default").get(key), key);
    }

    /** Returns the values of the default namespace; binary ones in base64. */
    Map<String, String> values() {
        var values = new TreeMap<String, String>();
        entries("default").forEach((key, entry) -> values.put(key, JsonValues.value(entry)));
        return values;
    }

    long count(String prefix) {
        return shell.json("GET", "/v1/kv?limit=1&prefix=" + prefix, "")
                .getJsonNumber("count")
                .longValue();
    }

    static Path sample(String name) {
        return Path.of("src/test/resources/io/concord/cli/transfer", name).toAbsolutePath();
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        shell.tap().before(request -> {});
        shell.http("DELETE", "/v1/kv?prefix=", "");
    }

    @Override
    public void afterAll(ExtensionContext context) {
        shell.afterEach(context);
    }
}
