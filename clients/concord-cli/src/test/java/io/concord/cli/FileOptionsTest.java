package io.concord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.keys.TestCertificates;
import io.concord.cli.remote.FakeEndpoints;
import io.concord.core.audit.AuditLine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every option that names a file takes {@code -} and pipes, or refuses them. */
class FileOptionsTest {
    private static final String FLAG = "{\"variants\":{\"on\":1},\"defaultVariant\":\"on\"}";
    private static final String SECRET = "a-secret-of-more-than-thirty-two-characters";
    private static final AuditLine.Next FIRST = AuditLine.NOTHING.next("\"event\":\"start\"");

    /** In all lines, FILE stands for the file and ACCESS for endpoint and token. */
    private static final List<String> REFUSING = List.of(
            "backup create --file FILE ACCESS",
            "backup create --dir FILE ACCESS",
            "backup list --dir FILE",
            "backup salvage FILE --dir target/salvaged",
            "init n1 --dir FILE",
            "dev status --data FILE");

    @RegisterExtension
    final Shell shell = new Shell();

    @TempDir
    Path directory;

    private int pipes;

    /** A command that succeeds only if it has read the content. */
    // Justification: the record is never compared, and the array is never changed.
    @SuppressWarnings("ArrayRecordComponent")
    private record Reading(String line, byte[] content) {
        Reading(String line, String content) {
            this(line, content.getBytes(StandardCharsets.UTF_8));
        }
    }

    private List<Reading> readings() throws Exception {
        shell.settings.setting(
                "concord.tokens.secret-file",
                Files.writeString(directory.resolve("secret"), SECRET).toString());
        var backup = directory.resolve("backup");
        shell.given("put k v", "backup create --file " + backup);
        var endpoint = " --endpoint " + shell.store().endpoint();
        var second = FIRST.line().next("\"event\":\"stop\"");
        var rest = Files.writeString(directory.resolve("audit.jsonl"), second.text());
        var authority = new TestCertificates("authority");
        var secure = shell.endpoints.open(
                authority.client("CN=n1"), exchange -> FakeEndpoints.answer(exchange, 200, "{\"leases\":[]}"));
        return List.of(
                new Reading("put k --file FILE ACCESS", "v"),
                new Reading("txn FILE ACCESS", "{\"then\":[]}"),
                new Reading("import FILE ACCESS", "{\"key\":\"a\",\"value\":\"1\"}\n"),
                new Reading("diff --file FILE --format properties --prefix config/ ACCESS", "a=1\n"),
                new Reading("namespace create n --file FILE ACCESS", "{\"maxEntries\":1}"),
                new Reading(
                        "rules put r --file FILE ACCESS",
                        "{\"anybody\":true,\"grants\":[{\"namespace\":\"n\",\"key\":\"a\",\"verbs\":[\"read\"]}]}"),
                new Reading("flag put a --file FILE ACCESS", FLAG),
                new Reading("flag check --file FILE", FLAG),
                new Reading("flag eval a --file FILE", FLAG),
                new Reading(
                        "flag set a on --token-file FILE" + endpoint,
                        shell.store().token()),
                new Reading(
                        "lock a --token-file FILE" + endpoint + " -- true",
                        shell.store().token()),
                new Reading("lease list --ca-file FILE --endpoint " + secure, authority.authority()),
                new Reading("lock a --ca-file FILE ACCESS -- true", authority.authority()),
                new Reading("token create a --secret-file FILE" + endpoint, SECRET),
                new Reading("audit verify FILE --expect " + FIRST.line().statedHash(), FIRST.text()),
                new Reading(
                        "audit verify " + rest + " FILE --expect "
                                + FIRST.line().statedHash(),
                        FIRST.text()),
                new Reading("backup verify FILE", Files.readAllBytes(backup)),
                new Reading("backup restore FILE --prefix k ACCESS", Files.readAllBytes(backup)),
                new Reading("backup restore FILE --force ACCESS", Files.readAllBytes(backup)));
    }

    @Test
    void a_dash_is_standard_input() throws Exception {
        assertThat(readings())
                .allSatisfy(reading -> assertThat(run(reading.line(), "-", new ByteArrayInputStream(reading.content())))
                        .as("%s: %s", reading.line(), shell.err)
                        .isZero());
    }

    @Test
    @Tag("long")
    void a_named_pipe_is_read_once() throws Exception {
        assertThat(readings()).allSatisfy(reading -> {
            var pipe = pipe();
            var writer = new ProcessBuilder("sh", "-c", "exec cat >\"$0\"", pipe).start();
            try {
                try (var content = writer.getOutputStream()) {
                    content.write(reading.content());
                }

                assertThat(run(reading.line(), pipe, InputStream.nullInputStream()))
                        .as("%s: %s", reading.line(), shell.err)
                        .isZero();
            } finally {
                writer.destroy();
            }
        });
    }

    @Test
    @Tag("long")
    void endless_input_and_a_directory_end_with_a_message() throws Exception {
        assertThat(readings()).allSatisfy(reading -> {
            var line = reading.line();
            fails(line, run(line, "/dev/zero", InputStream.nullInputStream()));
            fails(line, run(line, "-", endless("[")));
            fails(line, run(line, "-", endless("\u00ff\n")));
            if (!line.startsWith("import") && !line.startsWith("diff")) {
                fails(line, run(line, directory.toString(), InputStream.nullInputStream()));
            }
        });
    }

    @Test
    void a_directory_or_a_new_backup_cannot_be_a_pipe() throws Exception {
        var pipe = pipe();

        assertThat(REFUSING).allSatisfy(line -> {
            assertThat(run(line, "-", InputStream.nullInputStream())).as(line).isEqualTo(2);
            fails(line, run(line, pipe, InputStream.nullInputStream()));
        });

        assertThat(Path.of("-")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"put k", "diff --prefix a/ --file -"})
    void standard_input_stands_for_one_file_only(String command) {
        var input = new ByteArrayInputStream(new byte[] {'x'});

        assertThat(run(command + " --token-file FILE --endpoint " + FakeEndpoints.closedPort(), "-", input))
                .isEqualTo(2);

        assertThat(shell.err.toString()).contains("standard input is needed for two inputs");
    }

    private void fails(String line, int code) {
        assertThat(code).as(line).isNotZero();
        assertThat(shell.err.toString() + shell.out)
                .as(line)
                .isNotEmpty()
                .doesNotContain("unexpected failure", "the heap", "the stack");
    }

    private static InputStream endless(String latin1) {
        return new InputStream() {
            private int next;

            @Override
            public int read() {
                next = (next + 1) % latin1.length();
                return latin1.charAt(next);
            }

            @Override
            public int read(byte[] bytes, int offset, int length) {
                for (int i = 0; i < length; i++) {
                    bytes[offset + i] = (byte) read();
                }
                return length;
            }
        };
    }

    private String pipe() throws IOException, InterruptedException {
        var path = directory.resolve("pipe-" + pipes++).toString();
        assertThat(new ProcessBuilder("mkfifo", path).start().waitFor()).isZero();
        return path;
    }

    private int run(String line, String file, InputStream input) {
        var words = Arrays.stream(line.split(" "))
                .flatMap(word ->
                        word.equals("ACCESS") ? shell.access().stream() : Stream.of(word.equals("FILE") ? file : word))
                .toList();
        return shell.piped(input, words);
    }
}
