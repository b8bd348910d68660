package io.concord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.console.Terminal;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The failures of {@code concord demo}. {@code DemoIT} runs the whole demo. */
class DemoTest {
    private final StringWriter errors = new StringWriter();

    @TempDir
    Path home;

    @Test
    void an_installation_says_that_the_demo_needs_a_checkout() {
        assertThat(run()).isEqualTo(1);
        assertThat(errors.toString()).contains("only a checkout of Concord has");
    }

    @Test
    void an_instance_that_cannot_start_is_reported_with_its_log() throws IOException {
        var target = Files.createDirectories(home.resolve("integrations/concord-spring-sample/target"));
        Files.writeString(target.resolve("concord-spring-sample.jar"), "damaged");

        assertThat(run()).isEqualTo(1);
        assertThat(errors.toString()).contains("instance A has ended with exit code 1", "concord-spring-sample.jar");
    }

    private int run() {
        return Concord.run(home, Terminal.plain(new StringWriter(), errors), "demo");
    }
}
