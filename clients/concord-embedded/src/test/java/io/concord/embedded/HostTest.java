package io.concord.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.client.Concord;
import io.concord.core.model.Key;
import java.io.File;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store does not disturb the JVM that it runs in. Each test starts one that has only this module and the client. */
@Tag("wide")
class HostTest {
    @TempDir
    private Path directory = Path.of("");

    /** Returns everything that {@link HostApplication} has printed or logged. */
    private String run(String... arguments) throws Exception {
        var classPath = Stream.of(HostApplication.class, EmbeddedConcord.class, Concord.class, Key.class)
                .map(type -> new File(URI.create(type.getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toString()))
                        .toString())
                .collect(Collectors.joining(File.pathSeparator));
        var work = Files.createDirectories(directory.resolve("work"));
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + work,
                "-cp",
                classPath,
                HostApplication.class.getName()));
        command.addAll(List.of(arguments));
        var output = directory.resolve("output");
        var process = new ProcessBuilder(command)
                .directory(work.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES))
                    .as("the JVM has ended")
                    .isTrue();
            return Files.readString(output);
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void it_leaves_no_thread_property_bean_file_or_line_in_the_log() throws Exception {
        assertThat(run("traces")).isEmpty();
        assertThat(directory.resolve("work")).isEmptyDirectory();
    }

    @Test
    void it_ignores_the_providers_that_the_application_names_in_system_properties() throws Exception {
        assertThat(run("providers")).isEmpty();
    }

    @Test
    void a_test_can_go_on_and_end_after_a_breakpoint() throws Exception {
        assertThat(run("pause")).contains("the entry is there: false");
    }

    @Test
    void a_store_that_is_never_closed_lets_the_jvm_end_and_keeps_its_writes() throws Exception {
        assertThat(run("open", "./data")).isEqualToIgnoringNewLines("1");
        assertThat(run("open", "./data")).isEqualToIgnoringNewLines("2");
    }

    @Test
    void a_directory_that_another_process_uses_is_refused() throws Exception {
        var data = directory.resolve("data");
        try (var store = EmbeddedConcord.builder().directory(data).start()) {
            assertThat(run("open", data.toString())).contains("another process uses the directory");

            assertThat(store.connect().entries().get("starts")).isEmpty();
        }
    }
}
