package io.concord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code bin/concord}, with a PATH that contains only what a test puts there. */
class LauncherTest {
    @TempDir
    Path temporary;

    private Path project;
    private Path path;

    /** The exit code and the output of the script. */
    private record Ended(int exitCode, String text) {}

    @BeforeEach
    void layOut() throws IOException {
        project = temporary.toRealPath().resolve("a project");
        path = Files.createDirectories(temporary.resolve("path"));
        script(path.resolve("readlink"), "exec /usr/bin/readlink \"$@\"");
        Files.createDirectories(project.resolve("bin"));
        Files.copy(Path.of("../../bin/concord"), launcher());
    }

    @Test
    void a_missing_java_is_reported_with_what_to_install() throws Exception {
        Ended ended = run();

        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.text()).contains("Java is missing").contains("JDK 17 or newer");
    }

    @Test
    void a_wrong_java_home_is_reported() throws Exception {
        Ended ended = run(Map.of("JAVA_HOME", "/nowhere"), launcher());

        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.text()).contains("JAVA_HOME is '/nowhere', but there is no bin/java in it");
    }

    @Test
    void an_old_java_is_refused_with_its_version() throws Exception {
        for (var version : Map.of("11.0.22", "11", "1.8.0_412", "8").entrySet()) {
            fakeJava(version.getKey());

            Ended ended = run();

            assertThat(ended.exitCode()).isEqualTo(1);
            assertThat(ended.text())
                    .contains("Java " + version.getValue() + " is too old")
                    .contains("17 or newer");
        }
    }

    @Test
    void a_checkout_that_is_not_built_is_built_first() throws Exception {
        fakeJava("21");
        script(project.resolve("mvnw"), "echo \"built with $*\"; " + buildCommands());

        Ended ended = run();

        assertThat(ended.exitCode()).isZero();
        assertThat(ended.text())
                .contains("Building Concord: the first time this downloads about 450 MB")
                .contains("built with -q -DskipTests package")
                .contains("-jar " + project.resolve("clients/concord-cli/target/concord-cli.jar") + " dev --nodes 1");
    }

    @Test
    void open_liberty_is_built_only_for_a_start_that_needs_it() throws Exception {
        fakeJava("21");
        script(
                project.resolve("mvnw"),
                "echo \"built with $*\"; /bin/mkdir -p clients/concord-cli/target/lib; : > clients/concord-cli/target/concord-cli.jar");

        assertThat(run(Map.of(), launcher(), "dev --detach --embedded").text())
                .contains("built with -q -Dmaven.test.skip=true -pl clients/concord-cli -am package")
                .endsWith(" dev --detach --embedded\n");
        for (var line : List.of(
                "dev --embedded",
                "put dev 1",
                "dev env",
                "dev --data d status",
                "dev stop",
                "dev token",
                "dev --help")) {
            assertThat(run(Map.of(), launcher(), line).text())
                    .startsWith("java ")
                    .endsWith(" " + line + "\n");
        }

        script(project.resolve("mvnw"), "echo \"built with $*\"; " + buildCommands());
        assertThat(run(Map.of(), launcher(), "dev --data env").text())
                .contains("built with -q -DskipTests package")
                .endsWith(" dev --data env\n");
    }

    @Test
    void a_failed_build_is_reported() throws Exception {
        fakeJava("17.0.15");
        script(project.resolve("mvnw"), "echo no network; exit 1");

        Ended ended = run();

        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.text())
                .contains("no network")
                .contains("the build failed")
                .contains("mvnw -DskipTests package");
    }

    @Test
    void a_built_checkout_starts_without_a_build_also_through_symbolic_links() throws Exception {
        fakeJava("25-ea");
        script(project.resolve("mvnw"), buildCommands());
        run();
        Path link = Files.createSymbolicLink(temporary.resolve("concord"), Path.of("second link"));
        Files.createSymbolicLink(temporary.resolve("second link"), Path.of("a project/bin/concord"));

        Ended ended = run(Map.of(), link);

        assertThat(ended.exitCode()).isZero();
        assertThat(ended.text())
                .doesNotContain("Building")
                .contains("-Dconcord.home=" + project
                        + " -Dconcord.terminal=false -Dconcord.terminal.messages=false -jar");
    }

    /** In the locale of cron, Java would decode every byte beyond ASCII as the same character. */
    @Test
    void an_ascii_locale_is_replaced_by_one_with_utf_8() throws Exception {
        script(
                path.resolve("java"),
                "if [ \"$1\" = -version ]; then echo 'version \"17\"' >&2; else echo \"locale ${LC_ALL:-none}\"; fi");
        Files.createFile(launcher().resolveSibling("concord.jar"));

        // The locale that ssh sends from a Mac, and one that is not installed.
        var missing = List.of(Map.of("LC_CTYPE", "UTF-8"), Map.of("LC_ALL", "xx_XX.UTF-8"));
        assertThat(missing)
                .allSatisfy(locale -> assertThat(run(locale, launcher()).text()).isEqualTo("locale C.UTF-8\n"));
        for (var ascii : List.of(Map.<String, String>of(), Map.of("LC_ALL", "C"), Map.of("LANG", "POSIX"))) {
            assertThat(run(ascii, launcher()).text()).as(ascii.toString()).isEqualTo("locale C.UTF-8\n");
        }
        // What glibc says in all these cases. Other systems lack the program.
        script(path.resolve("locale"), "echo ANSI_X3.4-1968");
        assertThat(run(missing.get(0), launcher()).text()).isEqualTo("locale C.UTF-8\n");
        script(path.resolve("locale"), "echo ISO-8859-1");
        assertThat(run(Map.of("LC_CTYPE", "de_DE.ISO-8859-1"), launcher()).text())
                .isEqualTo("locale none\n");
    }

    @Test
    void java_writes_no_dumps_unless_the_user_asks_for_them() throws Exception {
        script(
                path.resolve("java"),
                "if [ \"$1\" = -version ]; then echo 'version \"17\"' >&2; else echo \"$OPENJ9_JAVA_OPTIONS\"; fi");
        Files.createFile(launcher().resolveSibling("concord.jar"));

        assertThat(run().text()).isEqualTo("-Xdump:none \n");
        assertThat(run(Map.of("OPENJ9_JAVA_OPTIONS", "-Xdump:heap"), launcher()).text())
                .isEqualTo("-Xdump:none -Xdump:heap\n");
    }

    @Test
    void the_nightly_backup_finds_the_command_through_symbolic_links() throws Exception {
        Files.copy(Path.of("../../bin/concord-nightly-backup"), launcher().resolveSibling("concord-nightly-backup"));
        script(launcher(), "echo \"$*\"");
        var link = Files.createSymbolicLink(temporary.resolve("nightly"), Path.of("second link"));
        Files.createSymbolicLink(temporary.resolve("second link"), Path.of("a project/bin/concord-nightly-backup"));

        var ended = run(Map.of("PATH", "/usr/bin:/bin"), link);

        assertThat(ended.exitCode()).as(ended.text()).isZero();
        assertThat(ended.text()).startsWith("backup create --dir dev ");
    }

    @Test
    void an_installed_copy_runs_the_jar_beside_it_or_in_lib_and_builds_nothing() throws Exception {
        fakeJava("17.0.15");
        script(project.resolve("mvnw"), "echo built; exit 1");
        var installed = Files.createDirectories(project.resolve("lib")).resolve("concord.jar");
        Files.createFile(installed);

        var ended = run();

        assertThat(ended.exitCode()).as(ended.text()).isZero();
        assertThat(ended.text())
                .contains("-jar " + installed + " dev --nodes 1")
                .doesNotContain("built")
                .doesNotContain("concord.home");
        var beside = Files.createFile(launcher().resolveSibling("concord.jar"));
        assertThat(run().text()).contains("-jar " + beside + " dev --nodes 1");
    }

    @Test
    void a_missing_jar_is_reported_with_the_directories_where_it_belongs() throws Exception {
        fakeJava("17.0.15");

        var ended = run();

        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.text())
                .contains("concord.jar is missing: it is neither in " + project.resolve("bin") + " nor in "
                        + project.resolve("lib"))
                .contains("./mvnw -DskipTests package");
    }

    private Path launcher() {
        return project.resolve("bin/concord");
    }

    private void fakeJava(String version) throws IOException {
        script(
                path.resolve("java"),
                "if [ \"$1\" = -version ]; then echo 'openjdk version \"" + version
                        + "\" 2024-01-16' >&2; else echo \"java $*\"; fi");
    }

    private static String buildCommands() {
        return """
                server=liberty-config/.liberty/wlp/usr/servers/concord
                /bin/mkdir -p clients/concord-cli/target/lib liberty-config/.liberty/wlp/bin $server/apps
                : > clients/concord-cli/target/concord-cli.jar
                : > $server/server.xml
                : > $server/apps/concord-server.war
                : > liberty-config/.liberty/wlp/bin/server
                /bin/chmod +x liberty-config/.liberty/wlp/bin/server""";
    }

    private static void script(Path file, String commands) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + commands + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private Ended run() throws Exception {
        return run(Map.of(), launcher());
    }

    private Ended run(Map<String, String> environment, Path command) throws Exception {
        return run(environment, command, "dev --nodes 1");
    }

    private Ended run(Map<String, String> environment, Path command, String arguments) throws Exception {
        var words = new ArrayList<>(List.of(command.toString()));
        words.addAll(List.of(arguments.split(" ")));
        var builder = new ProcessBuilder(words).directory(temporary.toFile()).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", path.toString());
        builder.environment().putAll(environment);
        Process process = builder.start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Ended(process.waitFor(), text);
    }
}
