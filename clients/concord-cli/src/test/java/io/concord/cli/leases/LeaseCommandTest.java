package io.concord.cli.leases;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.Shell;
import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.JsonValues;
import io.concord.cli.console.Terminal;
import io.concord.embedded.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import picocli.CommandLine;

class LeaseCommandTest {
    @RegisterExtension
    final Shell shell = new Shell();

    private String grant(String ttl) {
        return shell.json("POST", "/v1/leases?ttl=" + ttl, "")
                .getJsonNumber("id")
                .toString();
    }

    /**
     * Runs {@code keep-alive} until the lease is gone, and returns the pauses that it asked for.
     *
     * @param instead what happens in place of each pause; in the pause after the last one, the lease is revoked
     */
    private List<Duration> keepAlive(String id, Runnable... instead) {
        var pauses = new ArrayList<Duration>();
        var command = new KeepAliveCommand((time, interrupted) -> {
            if (pauses.size() < instead.length) {
                instead[pauses.size()].run();
            } else {
                shell.http("DELETE", "/v1/leases/" + id, "");
            }
            pauses.add(time);
        });
        command.prepare(Terminal.plain(shell.out, shell.err));
        var words = new ArrayList<>(List.of(id, "--timeout", "1s"));
        words.addAll(shell.access());

        int code = new CommandLine(command)
                .setExecutionExceptionHandler((failure, line, parsed) -> ((CommandFailure) failure).exitCode())
                .execute(words.toArray(String[]::new));

        assertThat(code).isEqualTo(7);
        return pauses;
    }

    @Test
    void grant_prints_only_the_lease_id_on_standard_output() {
        assertThat(shell.concord("lease grant 30s")).isZero();

        var id = shell.tap().last().answerJson().get("id");
        assertThat(shell.out).hasToString(id + System.lineSeparator());
        assertThat(shell.err).hasToString("lease " + id + " has a time to live of PT30S" + System.lineSeparator());
        assertThat(shell.tap().lines()).containsExactly("POST /v1/leases?ttl=30s");
    }

    @Test
    void keep_alive_renews_until_the_lease_no_longer_exists() {
        var id = grant("3s");
        shell.tap().before(request -> {
            if (shell.tap().requests().size() == 3) {
                shell.store().advance(Duration.ofMinutes(1));
            }
        });

        assertThat(shell.concord("lease keep-alive " + id)).isEqualTo(7);

        assertThat(shell.out.toString().lines()).hasSize(2).containsOnly("lease " + id + " is renewed for PT3S");
        assertThat(shell.err.toString()).contains("lease " + id, "(lease-not-found, 404)");
        assertThat(shell.tap().lines()).hasSize(3).containsOnly("POST /v1/leases/" + id + "/keep-alive");
    }

    @Test
    void keep_alive_retries_soon_after_a_failure_and_continues_when_there_is_a_leader_again() {
        var faults = new ArrayList<Fault>();

        var pauses = keepAlive(
                grant("30s"), () -> faults.add(shell.store().makeUnavailable()), () -> faults.forEach(Fault::close));

        assertThat(pauses).containsExactly(Duration.ofSeconds(10), Duration.ofMillis(500), Duration.ofSeconds(10));
        assertThat(shell.out.toString().lines()).hasSize(2);
        assertThat(shell.err.toString()).contains("(cluster-not-ready, 503)").contains("; trying again");
    }

    @Test
    void keep_alive_retries_a_short_lease_as_often_as_it_renews_it() {
        var faults = new ArrayList<Fault>();

        var pauses = keepAlive(
                grant("1470ms"), () -> faults.add(shell.store().makeUnavailable()), () -> faults.forEach(Fault::close));

        assertThat(pauses).startsWith(Duration.ofMillis(490), Duration.ofMillis(490));
    }

    @Test
    void keep_alive_with_once_renews_one_time() {
        assertThat(shell.concord("lease keep-alive " + grant("30s") + " --once"))
                .isZero();

        assertThat(shell.tap().requests()).hasSize(1);
    }

    @Test
    void a_lease_is_shown_and_revoked_with_its_entries() {
        var id = grant("30s");
        shell.given("put locks/nightly alice --lease " + id);

        assertThat(shell.concord("lease list")).isZero();
        assertThat(shell.concord("lease get " + id)).isZero();
        var expires = shell.tap().last().answerJson().getString("expires");
        assertThat(shell.concord("lease revoke " + id)).isZero();

        var listed = JsonValues.objects(shell.tap().requests().get(0).answerJson(), "leases")
                .get(0);
        assertThat(shell.rows())
                .containsExactly(
                        "LEASE|TTL|EXPIRES|OWNER",
                        id + "|PT30S|" + listed.getString("expires") + "|embedded",
                        "LEASE|TTL|EXPIRES|OWNER",
                        id + "|PT30S|" + expires + "|embedded",
                        "",
                        "NAMESPACE|KEY",
                        "default|locks/nightly",
                        "lease " + id + " is revoked; this deleted 1 entries");
        assertThat(shell.tap().lines())
                .containsExactly("GET /v1/leases", "GET /v1/leases/" + id, "DELETE /v1/leases/" + id);
    }
}
