package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** Lets Maven download a large artifact when a test needs it. Coordinates have the form {@code group:name:version:type}. */
final class Artifacts {
    private Artifacts() {}

    static void copy(String coordinates, Path directory) throws IOException {
        run("copy", coordinates, directory);
    }

    /** Does nothing if the directory has the artifact already. */
    static void unpack(String coordinates, Path directory) throws IOException {
        run("unpack", coordinates, directory);
    }

    private static void run(String goal, String coordinates, Path directory) throws IOException {
        var maven = new Shell(Map.of("PROJECT", Clusters.projectHome().toString(), "TO", directory.toString()))
                .start("cd \"$PROJECT\" && exec ./mvnw -q -N dependency:" + goal
                        + " -DoutputDirectory=\"$TO\" -DmarkersDirectory=\"$TO\" -Dartifact=" + coordinates)
                .await(Duration.ofMinutes(10));
        assertThat(maven.exitCode()).as(maven.out() + maven.err()).isZero();
    }
}
