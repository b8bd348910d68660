package io.concord.it.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.keys.TokenGroup;
import io.concord.it.Clusters;
import io.concord.it.Host;
import io.concord.it.OnEmbeddedHost;
import io.concord.it.Shell;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a cached future in an executable jar of Spring Boot. With more than two processors, it completes in the common pool, whose
 * class loader does not see the application.
 */
@OnEmbeddedHost
@Tag("wide")
class ExecutableJarIT {
    private static final Path SAMPLE = Clusters.projectHome().resolve("integrations/concord-spring-sample/target");

    private final Host host;

    ExecutableJarIT(Host host) {
        this.host = host;
    }

    @Test
    void a_second_process_gets_the_future_of_the_first_one_and_can_load_its_classes() throws Exception {
        // The first process computes the price on a thread of its own, which need not see the class.
        var computed = price().split(",", 2)[0];

        assertThat(computed).matches("1\\.99 from process \\d+");
        assertThat(price()).isEqualTo(computed + ", class found: true");
    }

    private String price() throws Exception {
        var builder = new ProcessBuilder(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx128m",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:ActiveProcessorCount=4",
                        "-Dloader.path=" + SAMPLE.resolve("test-classes"),
                        "-Dloader.main=io.concord.sample.FuturePrices",
                        "-cp",
                        SAMPLE.resolve("concord-spring-sample.jar").toString(),
                        "org.springframework.boot.loader.launch.PropertiesLauncher",
                        "--concord.cache.defaults.values=shared",
                        "--concord.cache.defaults.contents=visible",
                        "--concord.client.timeout-millis=30000"))
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(Shell.of(host, TokenGroup.WRITER).environment());
        var process = builder.start();
        try (var output = process.inputReader(StandardCharsets.UTF_8)) {
            return output.lines().reduce("", (before, last) -> last);
        } finally {
            process.destroyForcibly();
        }
    }
}
