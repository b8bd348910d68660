package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The projects in {@code src/outside} use the embedded server as the page Testing says, with the jars of this build. */
@BesideSharedCluster
class OutsideProjectsIT {
    private static final Path PROJECTS = Clusters.projectHome().resolve("it-tests/src/outside");
    private static final String VERSION = "0.1.0-SNAPSHOT";
    private static final List<String> MODULES = List.of(
            "concord-client",
            "concord-embedded",
            "concord-spring-adapter",
            "concord-spring-boot-autoconfigure",
            "concord-spring-boot-starter",
            "concord-spring-session");

    @Test
    void the_examples_of_the_manual_are_part_of_the_projects() throws IOException {
        var sources = new StringBuilder();
        for (var file : files()) {
            sources.append(Files.readString(file));
        }
        var examples = Pattern.compile("(?s)```(?:java|xml)\n(.*?)```")
                .matcher(Files.readString(Clusters.projectHome().resolve("docs/testing.md")))
                .results()
                .map(example -> example.group(1))
                .toList();

        assertThat(examples)
                .isNotEmpty()
                .allSatisfy(example -> assertThat(sources).containsIgnoringWhitespaces(example));
    }

    @Test
    @Tag("long")
    void their_tests_pass_outside_the_checkout(@TempDir Path directory) throws Exception {
        var copy = directory.resolve("projects");
        for (var file : files()) {
            var target = copy.resolve(PROJECTS.relativize(file));
            Files.createDirectories(target.getParent());
            Files.copy(file, target);
        }
        var log = directory.resolve("build.log");

        var build = new ProcessBuilder(
                        Clusters.projectHome().resolve("mvnw").toString(),
                        "-ntp",
                        "-Dmaven.repo.local=" + repository(directory.resolve("repository")),
                        "-Dmaven.repo.local.tail=" + Path.of(System.getProperty("user.home"), ".m2", "repository"),
                        "test")
                .directory(copy.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(build.waitFor(10, TimeUnit.MINUTES)).isTrue();
        } finally {
            build.descendants().forEach(ProcessHandle::destroyForcibly);
            build.destroyForcibly();
        }

        assertThat(Files.readString(log))
                .contains("BUILD SUCCESS", "shop.GreetingTest", "shop.ShopTest", "shop.NeighboursTest");
    }

    private static List<Path> files() throws IOException {
        try (var all = Files.walk(PROJECTS)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    /** Fills a Maven repository with the jars of this build, and with the poms that they contain. */
    private static Path repository(Path root) throws IOException {
        Files.copy(Clusters.projectHome().resolve("pom.xml"), place(root, "concord", "pom"));
        for (var module : MODULES) {
            var jar = Clusters.projectHome().resolve(module + "/target/" + module + "-" + VERSION + ".jar");
            Files.copy(jar, place(root, module, "jar"));
            try (var content = FileSystems.newFileSystem(jar)) {
                Files.copy(content.getPath("META-INF/maven/io.concord", module, "pom.xml"), place(root, module, "pom"));
            }
        }
        return root;
    }

    private static Path place(Path root, String artifact, String extension) throws IOException {
        return Files.createDirectories(
                        root.resolve("io/concord").resolve(artifact).resolve(VERSION))
                .resolve(artifact + "-" + VERSION + "." + extension);
    }
}
