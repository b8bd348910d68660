package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;

/** Compiles examples of the documents into a directory. */
record ExampleCompiler(Path directory) {
    void compile(List<Path> sources, String classPath) throws IOException {
        var compiler = ToolProvider.getSystemJavaCompiler();
        var options = List.of("-proc:none", "-nowarn", "-parameters", "-d", directory.toString(), "-cp", classPath);
        var errors = new StringWriter();
        try (var files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            var task = compiler.getTask(errors, files, null, options, null, files.getJavaFileObjectsFromPaths(sources));

            assertThat(task.call()).withFailMessage(errors::toString).isTrue();
        }
    }

    /** Copies libraries from the jar of the sample, because this module does not depend on Spring Boot. Returns their class path. */
    String librariesOfSample(String glob) throws IOException {
        var entries = new ArrayList<String>();
        var jar = Modules.folder("concord-spring-sample").resolve("target/concord-spring-sample.jar");
        try (var sample = FileSystems.newFileSystem(jar);
                var libraries = Files.newDirectoryStream(sample.getPath("BOOT-INF/lib"), glob)) {
            for (var library : libraries) {
                var copy = directory.resolve(library.getFileName().toString());
                entries.add(Files.copy(library, copy).toString());
            }
        }
        return String.join(File.pathSeparator, entries);
    }
}
