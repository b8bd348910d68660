package io.concord.it.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShortReportTest {
    private static final String SOURCE = "it-tests/src/main/java/io/concord/it/report/ShortReport.java";

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final ShortReport report = new ShortReport(new PrintStream(printed, true, StandardCharsets.UTF_8));

    /** Uses the real Maven and Surefire, so that a new version of either cannot change the lines unnoticed. */
    @Test
    @Tag("wide")
    void the_last_line_of_a_failed_build_repeats_only_the_failed_class(@TempDir Path project) throws Exception {
        for (var file : List.of("mvnw", ".mvn/jvm.config", ".mvn/wrapper/maven-wrapper.properties", SOURCE)) {
            Files.createDirectories(project.resolve(file).getParent());
            Files.copy(Path.of("..", file), project.resolve(file));
        }
        Files.writeString(project.resolve("pom.xml"), """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <parent>
                    <groupId>io.concord</groupId>
                    <artifactId>concord</artifactId>
                    <version>${revision}</version>
                    <relativePath>%s</relativePath>
                  </parent>
                  <artifactId>shop</artifactId>
                </project>
                """.formatted(
                        project.toRealPath().relativize(Path.of("../pom.xml").toRealPath())));
        writeTest(project, "CartTest", "");
        writeTest(project, "PriceTest", "throw new AssertionError(\"tea is too cheap\");");

        var first = fail(project, "./mvnw verify -Drandom.seed=7");
        var command = first.get(first.size() - 1).strip();
        var second = fail(project, command);

        assertThat(first)
                .hasSizeLessThan(20)
                .anyMatch(line -> line.matches("shop +Tests run: 2, Failures: 1, .*"))
                .anyMatch(line -> line.endsWith("tea is too cheap"));
        assertThat(command).isEqualTo("./mvnw verify -Drandom.seed=7 -pl :shop -am '-Dtest=PriceTest*' -DskipITs");
        assertThat(second).anyMatch(line -> line.matches("shop +Tests run: 1, Failures: 1, .*"));
        assertThat(project.resolve(".mvn/verify.log")).content().contains("Running io.concord.shop.PriceTest");
    }

    @Test
    void a_build_that_passes_prints_only_the_totals() {
        read("""
                [mvn-builder-concord-core] [INFO] --- surefire:3.5.6:test (default-test) @ concord-core ---
                INFO: jqwik's test run database has been switched off
                [ThreadedStreamConsumer] [INFO] Tests run: 12, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: 0.4 s -- in io.concord.core.PutTest
                [mvn-builder-concord-core] [INFO] Tests run: 12, Failures: 0, Errors: 0, Skipped: 0
                [mvn-builder-concord-console] [INFO] --- antrun:3.2.0:run (test) @ concord-console ---
                [mvn-builder-concord-console] [INFO]      [echo]       Tests  30 passed (30)
                [mvn-builder-concord-bom] [INFO] Tests run: 0, Failures: 0, Errors: 0, Skipped: 0
                [main] [INFO] BUILD SUCCESS
                """);

        assertThat(printed.toString(StandardCharsets.UTF_8)).isEqualToNormalizingWhitespace("""
                concord-core    Tests run: 12, Failures: 0, Errors: 0, Skipped: 0
                concord-console Tests run: 30, Failures: 0, Errors: 0, Skipped: 0
                all modules     Tests run: 42, Failures: 0, Errors: 0, Skipped: 0
                BUILD SUCCESS
                """);
    }

    @Test
    void a_failed_integration_test_replaces_the_selection_and_keeps_the_part() {
        read("""
                [ThreadedStreamConsumer] [ERROR] io.concord.it.EntriesIT.a_put_is_read(Host)[2] -- Time elapsed: 0.3 s <<< ERROR!
                [main] [ERROR] Failed to execute goal org.apache.maven.plugins:maven-failsafe-plugin:3.5.6:verify (default) on project it-tests: There are test failures.
                """);

        assertThat(report.repetition(List.of("verify", "-Pwide", "-pl", "it-tests", "-am", "-Dit.test=E*")))
                .isEqualTo("./mvnw verify -Pwide -pl :it-tests -am -Dtest=none '-Dit.test=EntriesIT*'");
    }

    @Test
    void a_warning_of_the_compiler_is_shown_and_its_whole_module_is_repeated() {
        read("""
                [ThreadedStreamConsumer] [ERROR] io.concord.core.PutTest.a_put_is_read -- Time elapsed: 0.3 s <<< FAILURE!
                [mvn-builder-concord-cli] [WARNING] /src/Put.java:[3,9] found raw type: java.util.List
                  missing type arguments for generic class java.util.List<E>
                [main] [ERROR] Failed to execute goal org.apache.maven.plugins:maven-surefire-plugin:3.5.6:test (default-test) on project concord-core: There are test failures.
                [main] [ERROR] Failed to execute goal org.apache.maven.plugins:maven-compiler-plugin:3.14.1:compile (default-compile) on project concord-cli: Compilation failure
                """);

        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("found raw type", "missing type arguments");
        assertThat(report.repetition(List.of("verify"))).isEqualTo("./mvnw verify -pl :concord-cli,:concord-core -am");
    }

    private void read(String log) {
        log.lines().forEach(report::read);
    }

    private static void writeTest(Path project, String name, String body) throws Exception {
        Files.writeString(
                Files.createDirectories(project.resolve("src/test/java/io/concord/shop"))
                        .resolve(name + ".java"),
                "package io.concord.shop; class %s { @org.junit.jupiter.api.Test void it_works() { %s } }"
                        .formatted(name, body));
    }

    private static List<String> fail(Path project, String command) throws Exception {
        var builder = new ProcessBuilder("sh", "-c", command).directory(project.toFile());
        builder.environment().remove("MAVEN_ARGS");
        var build = builder.redirectErrorStream(true).start();
        try (var output = build.inputReader()) {
            var lines = output.lines().toList();
            assertThat(build.waitFor()).as(String.join("\n", lines)).isOne();
            return lines;
        } finally {
            build.destroy();
        }
    }
}
