package io.concord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code mvnw}, which downloads Maven if it is missing, also in an image with little more than a JDK. */
@Tag("wide")
class MavenWrapperTest {
    private static final String MAVEN = "apache-maven-9.9.9";
    private static final List<String> TOOLS =
            List.of("basename", "cat", "chmod", "dirname", "ls", "mkdir", "mktemp", "mv", "rm", "tr", "uname");

    @TempDir
    Path temporary;

    @Test
    void a_jdk_and_basic_tools_are_enough_to_download_and_unpack_maven() throws Exception {
        assertThat(run("echo \"Maven runs with $*\"", Map.of())).isEqualTo("Maven runs with verify\n");
    }

    @Test
    void maven_gets_none_of_the_variables_that_can_name_a_cluster() throws Exception {
        var variables = Map.of(
                "CONCORD_ENDPOINTS", "https://shop.example",
                "CONCORD_CLIENT_TOKEN_FILE", "a shop's\ntoken",
                "concord_client_endpoints", "https://shop.example",
                "NOTE", "about CONCORD_X-1");

        assertThat(run("export -p", variables)).contains("about CONCORD_X-1").doesNotContain("shop");
    }

    /** Runs the wrapper with a Maven that consists of one command, and returns the output. */
    private String run(String maven, Map<String, String> variables) throws Exception {
        var project = temporary.resolve("project");
        var settings = Files.createDirectories(project.resolve(".mvn/wrapper"));
        Files.copy(Path.of("../../mvnw"), project.resolve("mvnw"));
        Files.writeString(
                settings.resolve("maven-wrapper.properties"),
                "distributionUrl=" + distribution(maven).toUri() + "\n");

        var process = wrapper(project, variables);
        var text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(text).isZero();
        return text;
    }

    private Path distribution(String maven) throws IOException {
        var file = temporary.resolve(MAVEN + "-bin.zip");
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry(MAVEN + "/bin/mvn"));
            zip.write(("#!/bin/sh\n" + maven + "\n").getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }

    private Process wrapper(Path project, Map<String, String> variables) throws IOException {
        var path = Files.createDirectories(temporary.resolve("path"));
        for (var tool : TOOLS) {
            Files.createSymbolicLink(path.resolve(tool), installed(tool));
        }
        var builder = new ProcessBuilder(project.resolve("mvnw").toString(), "verify").redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(variables);
        builder.environment().put("PATH", path.toString());
        builder.environment().put("HOME", temporary.toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return builder.start();
    }

    private static Path installed(String tool) {
        return Arrays.stream(System.getenv("PATH").split(":", -1))
                .map(directory -> Path.of(directory, tool))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new AssertionError(tool + " is not on the PATH"));
    }
}
