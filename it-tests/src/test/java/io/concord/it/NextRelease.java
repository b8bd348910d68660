package io.concord.it;

import io.concord.core.format.FormatVersions;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/**
 * Builds the release after this one, as its developers would: its table of formats has one more level, with a new version of each
 * format and an operation that needs this level. It exists only for tests, as a separate WAR.
 */
final class NextRelease {
    private static final String CORE_SOURCES = "engine/concord-core/src/main/java/";
    private static final String TABLE = "io/concord/core/format/FormatVersions";
    private static final String OPERATIONS = "io/concord/core/command/CommandLevel";
    private static final Pattern LAST_LEVEL = Pattern.compile("Map\\.of\\(([^()]*)\\)\\)\\);");
    private static final Pattern VERSION = Pattern.compile("(Format\\.\\w+, )(\\d+)");

    private NextRelease() {}

    /** Returns a copy of this release's WAR with the new table, in which {@code delete --tag} needs the new level. */
    static Path war(Path current, Path directory) throws IOException {
        var war = Files.copy(
                current, directory.resolve("next-" + current.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        try (var inside = FileSystems.newFileSystem(war)) {
            var core = only(inside, "/WEB-INF/lib", "concord-core-*.jar");
            var jar = Files.copy(core, directory.resolve("next-core.jar"), StandardCopyOption.REPLACE_EXISTING);
            replace(jar, compiled(directory, jar));
            Files.copy(jar, core, StandardCopyOption.REPLACE_EXISTING);
        }
        return war;
    }

    private static Path compiled(Path directory, Path core) throws IOException {
        var sources = Files.createDirectories(directory.resolve("next-sources"));
        var classes = Files.createDirectories(directory.resolve("next-classes"));
        var table = written(sources, TABLE, withAnotherLevel(source(TABLE)));
        var operations = written(
                sources,
                OPERATIONS,
                changed(
                        source(OPERATIONS),
                        "return FormatLevel.FIRST;",
                        "return operation instanceof io.concord.core.operation.DataOperation.DeleteTagged ? " + level()
                                + " : FormatLevel.FIRST;"));
        var failed = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "-proc:none",
                        "--release",
                        "17",
                        "-cp",
                        core.toString(),
                        "-d",
                        classes.toString(),
                        table,
                        operations);
        if (failed != 0) {
            throw new IllegalStateException("the next release does not compile; its sources are in " + sources);
        }
        return classes;
    }

    /** Returns the highest format level that the next release can read. */
    static int level() {
        return FormatVersions.CURRENT.newestLevel() + 1;
    }

    private static String withAnotherLevel(String source) {
        var last = LAST_LEVEL.matcher(source);
        if (!last.find()) {
            throw new IllegalStateException("there is no table of levels in " + TABLE + ".java");
        }
        var next = VERSION.matcher(last.group(1))
                .replaceAll(version -> version.group(1) + (Integer.parseInt(version.group(2)) + 1));
        return changed(source, last.group(), "Map.of(" + last.group(1) + "), Map.of(" + next + ")));");
    }

    private static String changed(String source, String before, String after) {
        if (!source.contains(before)) {
            throw new IllegalStateException("'" + before + "' is not in the source that the next release changes");
        }
        return source.replace(before, after);
    }

    private static String source(String name) throws IOException {
        return Files.readString(Clusters.projectHome().resolve(CORE_SOURCES + name + ".java"));
    }

    private static String written(Path directory, String name, String text) throws IOException {
        var file = directory.resolve(name + ".java");
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text).toString();
    }

    private static void replace(Path jar, Path classes) throws IOException {
        try (var inside = FileSystems.newFileSystem(jar);
                var files = Files.walk(classes)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, inside.getPath("/" + classes.relativize(file)), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private static Path only(FileSystem inside, String directory, String glob) throws IOException {
        try (var found = Files.newDirectoryStream(inside.getPath(directory), glob)) {
            return found.iterator().next();
        }
    }
}
