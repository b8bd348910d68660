package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A copy of a user's Maven project outside the checkout, which knows only the jars of this build.
 *
 * @param home the directory of the copy
 * @param repository the local Maven repository that has the jars
 */
record OutsideProject(Path home, Path repository) {
    private static final String VERSION = "0.1.0-SNAPSHOT";

    /**
     * @param sources the directory of the project in the checkout
     * @param modules those that the project needs, also indirectly
     * @param directory an empty one for the copy and the repository
     */
    static OutsideProject copy(Path sources, List<String> modules, Path directory) throws IOException {
        var project = copy(sources, directory);
        project.install(modules);
        return project;
    }

    /** Returns a copy whose local repository is empty. */
    static OutsideProject copy(Path sources, Path directory) throws IOException {
        var project = new OutsideProject(directory.resolve("project"), directory.resolve("repository"));
        for (var file : files(sources)) {
            var target = project.home.resolve(sources.relativize(file));
            Files.createDirectories(target.getParent());
            Files.copy(file, target);
        }
        return project;
    }

    static List<Path> files(Path sources) throws IOException {
        try (var all = Files.walk(sources)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    /** Runs Maven and returns its log. Fails unless the build succeeds. */
    String build(String... arguments) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(
                Clusters.projectHome().resolve("mvnw").toString(),
                "-ntp",
                "-Dmaven.repo.local=" + repository,
                "-Dmaven.repo.local.tail=" + Path.of(System.getProperty("user.home"), ".m2", "repository")));
        command.addAll(List.of(arguments));
        var log = home.resolveSibling("build.log");
        // A short build ends before the optimizing compiler would pay off.
        Files.writeString(
                Files.createDirectories(home.resolve(".mvn")).resolve("jvm.config"), "-XX:TieredStopAtLevel=1");
        var build = new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(build.waitFor(10, TimeUnit.MINUTES)).isTrue();
        } finally {
            build.descendants().forEach(ProcessHandle::destroyForcibly);
            build.destroyForcibly();
        }
        var output = Files.readString(log);
        assertThat(output).contains("BUILD SUCCESS");
        return output;
    }

    /** Fills the repository with the jars of this build, and with the poms that they contain. */
    private void install(List<String> modules) throws IOException {
        installPom(Clusters.projectHome().resolve("pom.xml"), "concord");
        installPom(Modules.folder("quarkus").resolve("pom.xml"), "quarkus");
        for (var module : modules) {
            var jar = Modules.folder(module).resolve("target/" + module + "-" + VERSION + ".jar");
            Files.copy(jar, place(module, "jar"));
            try (var content = FileSystems.newFileSystem(jar)) {
                installPom(content.getPath("META-INF/maven/io.concord", module, "pom.xml"), module);
            }
        }
    }

    /** Writes the version into the pom, because Maven resolves the property only in a checkout. */
    private void installPom(Path pom, String artifact) throws IOException {
        Files.writeString(place(artifact, "pom"), Files.readString(pom).replace("${revision}", VERSION));
    }

    /** Returns the file of one of Concord's artifacts in the repository. */
    Path place(String artifact, String extension) throws IOException {
        return Files.createDirectories(
                        repository.resolve("io/concord").resolve(artifact).resolve(VERSION))
                .resolve(artifact + "-" + VERSION + "." + extension);
    }
}
