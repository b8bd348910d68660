package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.backup.BackupHeader;
import io.concord.core.backup.BackupWriter;
import io.concord.core.format.FormatLevel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests of the installed command line without a checkout, a server or the variables of a user's environment. */
@BesideSharedCluster
@Tag("wide")
class InstallationIT {
    @TempDir
    Path temporary;

    private Path directory = Path.of("");

    /** The exit code of a command and everything that it printed. */
    private record Ended(int exitCode, String text) {}

    @BeforeEach
    void install() throws IOException {
        directory = temporary.toRealPath();
        Installation.in(directory.resolve("an installation"));
    }

    @Test
    void the_command_prints_its_version_and_help() throws Exception {
        assertThat(concord("--version").text()).matches("concord \\d+\\.\\d+\\.\\d+\\S* \\(commit \\w+\\)\n");
        var help = concord("help");
        assertThat(help.exitCode()).isZero();
        assertThat(help.text()).contains("backup", "status", "txn");
    }

    @Test
    void the_command_verifies_a_backup() throws Exception {
        var file = directory.resolve("a.backup");
        try (var out = Files.newOutputStream(file)) {
            BackupWriter.begin(
                            out, new BackupHeader("c1", "orders", "n1", "1.2.3", 1, 12_345, 5_000), FormatLevel.FIRST)
                    .finish();
        }

        var ended = concord("backup", "verify", file.toString());

        assertThat(ended.exitCode()).as(ended.text()).isZero();
        assertThat(ended.text()).contains("orders", "12345");
    }

    @Test
    void bash_accepts_the_completion_script() throws Exception {
        var ended = run("bash", "-c", "set -o pipefail; 'an installation/bin/concord' generate-completion | bash -n");

        assertThat(ended).isEqualTo(new Ended(0, ""));
    }

    @Test
    void the_jar_runs_without_the_script() throws Exception {
        var ended = run(java().toString(), "-jar", "an installation/lib/concord.jar", "--version");

        assertThat(ended.exitCode()).isZero();
        assertThat(ended).isEqualTo(concord("--version"));
    }

    @Test
    void the_jar_contains_all_licences_and_no_signatures_of_the_jars_inside() throws Exception {
        try (var jar =
                new ZipFile(directory.resolve("an installation/lib/concord.jar").toFile())) {
            assertThat(jar.stream().map(entry -> entry.getName()))
                    .contains("META-INF/LICENSE.md", "META-INF/NOTICE.md")
                    .contains("META-INF/services/jakarta.json.spi.JsonProvider")
                    .noneMatch(name -> name.matches("META-INF/[^/]*\\.(SF|RSA|DSA|EC)"))
                    .noneMatch(name -> name.endsWith("module-info.class"));
            var licences = new String(
                    jar.getInputStream(jar.getEntry("META-INF/LICENSE.md")).readAllBytes(), StandardCharsets.UTF_8);
            assertThat(licences).contains("Legion of the Bouncy Castle", "Eclipse Public License");
        }
    }

    @Test
    void a_local_cluster_is_refused_without_a_checkout() throws Exception {
        var ended = concord("dev");

        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.text()).contains("Open Liberty is not installed", "in a checkout of Concord");
    }

    @Test
    void the_nightly_script_finds_the_command_in_its_own_directory() throws Exception {
        var script = directory.resolve("an installation/bin/concord-nightly-backup");

        var ended = run(script.toString(), directory.resolve("backups").toString());

        assertThat(ended.exitCode()).isEqualTo(2);
        assertThat(ended.text()).contains("no cluster is named").doesNotContain("build");
    }

    private Ended concord(String... arguments) throws Exception {
        var command = new String[arguments.length + 1];
        command[0] = directory.resolve("an installation/bin/concord").toString();
        System.arraycopy(arguments, 0, command, 1, arguments.length);
        return run(command);
    }

    private Ended run(String... command) throws Exception {
        var builder = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(Map.of("PATH", "/usr/bin:/bin", "JAVA_HOME", System.getProperty("java.home")));
        var process = builder.start();
        var text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Ended(process.waitFor(), text);
    }

    private static Path java() {
        return Path.of(System.getProperty("java.home"), "bin", "java");
    }
}
