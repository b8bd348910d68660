package io.concord.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.Concord;
import io.concord.cli.console.Terminal;
import io.concord.embedded.EmbeddedConcord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of the page History and its reference on a new store, and compares their output. A real shell reads each line, but
 * {@code bin/concord} only notes its arguments, and then runs in this JVM.
 */
@Tag("wide")
class HistoryPageTest {
    private static final Path PAGE = Path.of("../../docs/configuration/history.md");
    private static final Path REFERENCE = Path.of("../../docs/reference/history-reference.md");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```console\n(.*?)^```");
    private static final String PASSWORD = "hunter2";

    /** Writes a line for each call, with a tab after each argument. */
    private static final String STAND_IN = """
            #!/bin/sh
            { printf '%s\\t' "$@"; echo; } >> calls
            """;

    @TempDir
    Path home;

    @TempDir
    Path data;

    private final StringBuilder functions = new StringBuilder();

    @Test
    void every_command_prints_the_documented_output_and_the_password_leaves_the_disk() throws Exception {
        var program = Files.createDirectory(home.resolve("bin")).resolve("concord");
        assertThat(Files.writeString(program, STAND_IN).toFile().setExecutable(true))
                .isTrue();
        var steps = steps();
        assertThat(steps).hasSizeGreaterThan(25);

        try (var store = EmbeddedConcord.builder().directory(data).start()) {
            for (var step : steps) {
                var documented = step.lines().skip(1).map(HistoryPageTest::comparable);
                var printed = run(step.lines().findFirst().orElseThrow(), store);

                assertThat(printed).as(step).doesNotContain("\"code\":");
                assertThat(comparable(printed)).as(step).contains(String.join("\n", documented.toList()));
                if (step.contains("history purge")) {
                    assertThat(filesWithPassword()).isNotEmpty();
                    store.advance(Duration.ofMinutes(15));
                }
            }
        }

        assertThat(filesWithPassword()).isEmpty();
    }

    /** Returns each command with the lines of its output. The test sets the variables of the shell itself. */
    private static List<String> steps() throws IOException {
        return BLOCK.matcher(Files.readString(PAGE) + Files.readString(REFERENCE))
                .results()
                .flatMap(block -> Pattern.compile("(?m)^\\$ ").splitAsStream(block.group(1)))
                .filter(step -> !step.isEmpty() && !step.startsWith("eval "))
                .toList();
    }

    private static String comparable(String text) {
        return text.replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "TIME")
                .replace("embedded", "developer")
                .replaceAll(" --endpoint \\S+ --token-file \\S+", "")
                .replaceAll(" +", " ");
    }

    private String run(String line, EmbeddedConcord store) throws IOException, InterruptedException {
        if (line.contains("() {")) {
            functions.append(line).append('\n');
            return "";
        }
        var calls = Files.writeString(home.resolve("calls"), "");
        var shell = new ProcessBuilder(
                        "sh", "-euc", functions + line.replace("http://127.0.0.1:9080", store.endpoint()))
                .directory(home.toFile())
                .redirectErrorStream(true);
        shell.environment().put("CONCORD_TOKEN", store.token());
        shell.environment().put("no_proxy", "*");
        var process = shell.start();
        var printed = new StringBuilder(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        assertThat(process.waitFor()).as("%s: %s", line, printed).isZero();
        for (var call : Files.readAllLines(calls)) {
            printed.append(concord(call, store));
        }
        return printed.toString();
    }

    private String concord(String call, EmbeddedConcord store) throws IOException {
        var words = new ArrayList<>(List.of(call.strip().split("\t", -1)));
        if (words.contains("--file")) {
            int file = words.indexOf("--file") + 1;
            words.set(file, home.resolve(words.get(file)).toString());
        }
        var token = Files.writeString(home.resolve("token"), store.token());
        words.addAll(List.of("--endpoint", store.endpoint(), "--token-file", token.toString()));
        var arguments = words.toArray(String[]::new);
        var text = new StringWriter();
        var bytes = new ByteArrayOutputStream();

        int code = Concord.commandLine(Terminal.plain(text, text), InputStream.nullInputStream(), bytes, arguments)
                .execute(arguments);

        assertThat(code).as("%s: %s", call, text).isZero();
        return text + bytes.toString(StandardCharsets.UTF_8);
    }

    private List<Path> filesWithPassword() throws IOException {
        var found = new ArrayList<Path>();
        try (var files = Files.walk(data)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(PASSWORD)) {
                    found.add(file);
                }
            }
        }
        return found;
    }
}
