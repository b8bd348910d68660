package io.concord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.console.Terminal;
import io.concord.cli.remote.FakeEndpoints;
import io.concord.embedded.EmbeddedConcord;
import jakarta.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Runs the command line like a script, against an empty embedded server that starts at its first use. One for each test. */
public final class Shell implements AfterEachCallback {
    public final StringWriter out = new StringWriter();
    public final StringWriter err = new StringWriter();

    /** For behaviour that one healthy node does not have. */
    public final FakeEndpoints endpoints = new FakeEndpoints();

    /** The settings of the server, until it starts. */
    public final EmbeddedConcord.Builder settings = EmbeddedConcord.builder();

    private @Nullable Running running;
    private @Nullable String token;

    private record Running(EmbeddedConcord store, Tap tap) {}

    private synchronized Running running() {
        if (running == null) {
            var store = settings.start();
            running = new Running(store, new Tap(URI.create(store.endpoint())));
        }
        return running;
    }

    public EmbeddedConcord store() {
        return running().store();
    }

    /** Returns the proxy between the commands and the server. */
    public Tap tap() {
        return running().tap();
    }

    /** Returns the options that lead a command to the server. */
    public List<String> access() {
        return List.of("--endpoint", tap().endpoint().toString(), "--token", token == null ? store().token() : token);
    }

    /** Runs the next commands with a new token of this name and group, instead of that of an administrator. */
    public void logIn(String name, String group) {
        token = token(name, group);
    }

    /** Creates a token. */
    public String token(String name, String group) {
        return json(
                        "POST",
                        "/v1/tokens",
                        "{\"name\":\"" + name + "\",\"lifetime\":\"1d\",\"groups\":[\"" + group + "\"]}")
                .getString("token");
    }

    /** Runs a command whose words are separated by blanks. It asks the given endpoints, or else the server. */
    public int concord(String line, URI... asked) {
        return run(out, List.of(line.split(" ")), asked);
    }

    /** Runs a command against the server. */
    public int run(String... words) {
        return run(out, List.of(words));
    }

    /** Runs exactly these words with this standard input. The output of earlier commands is forgotten. */
    public int piped(InputStream input, List<String> words) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        var arguments = words.toArray(String[]::new);
        return Concord.commandLine(Terminal.plain(out, err), input, OutputStream.nullOutputStream(), arguments)
                .execute(arguments);
    }

    /** Like the method above, for a command against the server whose words are separated by blanks. */
    public int piped(String input, String line) {
        var words = new ArrayList<>(List.of(line.split(" ")));
        words.addAll(access());
        return piped(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)), words);
    }

    /** Runs a command whose output is closed after some lines, as with {@code | head}. */
    public int concordUntil(int lines, String line) {
        var head = new Writer() {
            @Override
            public void write(char[] text, int offset, int length) throws IOException {
                if (out.toString().lines().count() >= lines) {
                    throw new IOException("Broken pipe");
                }
                out.write(text, offset, length);
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        return run(head, List.of(line.split(" ")));
    }

    /** Runs commands that prepare a test. They must succeed, and leave no trace in the output or the tap. */
    public void given(String... lines) {
        for (var line : lines) {
            var words = new ArrayList<>(List.of(line.split(" ")));
            words.addAll(List.of("--endpoint", store().endpoint(), "--token", store().token()));
            var text = new StringWriter();
            assertThat(Concord.run(Terminal.plain(text, text), words.toArray(String[]::new)))
                    .as("%s: %s", line, text)
                    .isZero();
        }
    }

    /** Sends a request as an administrator, past the command line and the tap. The headers are names and values. */
    public HttpResponse<String> http(String method, String target, String body, String... headers) {
        var request = HttpRequest.newBuilder(URI.create(store().endpoint() + target))
                .method(method, BodyPublishers.ofString(body))
                .header("Authorization", "Bearer " + store().token())
                .header("Content-Type", "application/json");
        for (int i = 0; i < headers.length; i += 2) {
            request.setHeader(headers[i], headers[i + 1]);
        }
        return Tap.HTTP.sendAsync(request.build(), BodyHandlers.ofString()).join();
    }

    /** Like {@link #http} for a request that must succeed with a JSON object. */
    public JsonObject json(String method, String target, String body, String... headers) {
        var answer = http(method, target, body, headers);
        assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 299);
        return Tap.json(answer.body());
    }

    /** Returns the body of the answer to a read. */
    public String read(String target) {
        return http("GET", target, "").body();
    }

    /** Returns the lines of the output, with {@code |} between the columns of tables. */
    public List<String> rows() {
        return out.toString().lines().map(line -> line.replaceAll("  +", "|")).toList();
    }

    private int run(Writer results, List<String> command, URI... asked) {
        var addresses = Arrays.stream(asked).map(URI::toString).collect(Collectors.joining(","));
        var words = new ArrayList<>(command);
        words.addAll(
                words.contains("--") ? words.indexOf("--") : words.size(),
                asked.length == 0 ? access() : List.of("--endpoint", addresses, "--token", "t"));
        return Concord.run(Terminal.plain(results, err), words.toArray(String[]::new));
    }

    @Override
    public synchronized void afterEach(ExtensionContext context) {
        endpoints.close();
        if (running != null) {
            running.store().close();
            running.tap().close();
        }
    }
}
