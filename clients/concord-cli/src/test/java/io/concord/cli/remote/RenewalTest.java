package io.concord.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.Terminal;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import org.junit.jupiter.api.Test;

class RenewalTest {
    @Test
    void a_renewal_goes_on_after_failures_that_pass_until_it_is_refused() {
        var failures = new ArrayDeque<>(List.of(
                CommandFailure.local("the token file is empty"),
                CommandFailure.unavailable("there is no leader"),
                new CommandFailure(ExitCodes.REFUSED, "the lease has ended")));
        var warnings = new StringWriter();
        var renewal = new Renewal(Terminal.plain(new StringWriter(), warnings), (time, interruption) -> {});

        assertThatExceptionOfType(CommandFailure.class)
                .isThrownBy(() -> renewal.repeat(Duration.ofSeconds(3), () -> {
                    throw failures.remove();
                }))
                .withMessage("the lease has ended");
        assertThat(failures).isEmpty();
        assertThat(warnings.toString()).contains("the token file is empty; trying again");
    }
}
