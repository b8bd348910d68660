package io.concord.cli.locks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import io.concord.cli.Concord;
import io.concord.cli.Shell;
import io.concord.cli.console.Terminal;
import io.concord.cli.dev.keys.TestCertificates;
import io.concord.cli.remote.FakeEndpoints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code concord lock} and {@code concord elect}. */
@Tag("wide")
class GuardedCommandTest {
    private static final String LOST =
            "{\"code\":\"lock-lost\",\"effect\":\"refused\",\"detail\":\"the token 17 is not valid any more\"}";
    private static final String SLOW =
            "{\"code\":\"timeout\",\"effect\":\"indeterminate\",\"detail\":\"this node is stopping\"}";

    @TempDir
    Path directory;

    @RegisterExtension
    final Shell shell = new Shell();

    private int lock(String script) {
        return shell.run("lock", "nightly", "--wait", "0s", "--", "sh", "-c", script);
    }

    /** Runs a script under the lock, and causes the loss before the next request after the script has created {@code $0}. */
    private int losing(Runnable loss, String script) {
        var started = directory.resolve("started");
        var lost = new AtomicBoolean();
        shell.tap().before(request -> {
            if (Files.exists(started) && !lost.getAndSet(true)) {
                loss.run();
            }
        });
        return shell.run("lock", "nightly", "--ttl", "3s", "--", "sh", "-c", script, started.toString());
    }

    private void expire() {
        shell.store().advance(Duration.ofMinutes(1));
    }

    /** Returns the id of the lease with which the command has last asked for a lock. */
    private String lease() {
        var leases = shell.tap().lines().stream()
                .filter(line -> line.contains("lease="))
                .toList();
        return leases.get(leases.size() - 1).replaceFirst(".*lease=(\\d+).*", "$1");
    }

    private void assertLeaseIsRevoked() {
        assertThat(shell.http("GET", "/v1/leases/" + lease(), "").statusCode()).isEqualTo(404);
    }

    private List<String> requestIds(String beginning) {
        return shell.tap().requests(beginning).stream()
                .map(request -> request.header("Idempotency-Key"))
                .toList();
    }

    private void bobTakes(String path) {
        shell.json("POST", path + "?ttl=1h", "", "Authorization", "Bearer " + shell.token("bob", "concord-writer"));
    }

    @Test
    void the_exit_code_is_that_of_the_command_and_the_lease_is_revoked_afterwards() {
        assertThat(lock("exit 9")).isEqualTo(9);

        assertLeaseIsRevoked();
        assertThat(shell.err.toString()).isEmpty();
        assertThat(lock("exit 0")).as("the lock is free again").isZero();
    }

    @Test
    void the_command_finds_the_fence_in_its_environment() throws IOException {
        var file = directory.resolve("fence");

        assertThat(lock("printf %s \"$CONCORD_FENCE\" > " + file)).isZero();

        assertThat(Files.readString(file))
                .isEqualTo(shell.tap()
                        .requests("POST /v1/locks")
                        .get(0)
                        .answerJson()
                        .getString("fence"));
    }

    @Test
    void the_command_does_not_run_without_the_lock() {
        bobTakes("/v1/locks/nightly");

        assertThat(lock("touch " + directory.resolve("ran"))).isEqualTo(4);

        assertThat(directory).isEmptyDirectory();
        assertThat(shell.err.toString()).contains("'bob' holds the lock 'nightly'", "lock-held");
        assertLeaseIsRevoked();
    }

    @Test
    void a_command_fails_if_its_request_has_left_the_queue_at_another_node() {
        shell.tap().before(request -> {
            if (request.line().startsWith("POST /v1/locks")) {
                request.fail(412, LOST);
            }
        });

        assertThat(lock("exit 0")).isEqualTo(4);

        assertThat(shell.err.toString()).contains("'nightly' was not free within ");
    }

    @Test
    void a_request_for_the_lock_is_repeated_with_the_same_id() {
        shell.tap().before(request -> {
            if (request.line().startsWith("POST /v1/locks")
                    && requestIds("POST /v1/locks").size() < 3) {
                request.fail(504, SLOW);
            }
        });

        assertThat(shell.concord("lock nightly -- true")).isZero();

        var ids = requestIds("POST /v1/locks");
        assertThat(ids).hasSize(3).containsOnly(ids.get(0));
    }

    /** For example a standby that was cut off for longer than its time to live. */
    @Test
    void a_caller_that_has_lost_its_place_in_the_queue_joins_it_again() {
        bobTakes("/v1/elections/nightly");
        var code = CompletableFuture.supplyAsync(
                () -> shell.run("elect", "nightly", "--ttl", "6s", "--", "sh", "-c", "exit 9"));
        await().ignoreExceptions()
                .until(() -> shell.read("/v1/leases/" + lease()).contains("nightly"));
        var first = lease();

        shell.http("DELETE", "/v1/leases/" + first, "");
        shell.store().revokeLeadership("nightly");

        assertThat(code).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(9);
        assertThat(lease()).isNotEqualTo(first);
    }

    @Test
    void a_command_is_ended_when_the_lease_is_gone() {
        int code = losing(this::expire, "touch $0; exec sleep 300");

        assertThat(code).isEqualTo(6);
        assertThat(shell.err.toString())
                .contains("the cluster has ended it")
                .contains("the lock was lost, and the command was ended before it was done");
    }

    @Test
    void a_command_is_ended_when_the_lock_was_released_though_the_lease_is_alive() {
        int code = losing(() -> shell.store().revokeLock("nightly"), "touch $0; exec sleep 300");

        assertThat(code).isEqualTo(6);
        assertThat(shell.err.toString()).contains("the cluster has ended it");
    }

    /** Without renewals, the command would be ended after two thirds of the time to live. */
    @Test
    void a_command_goes_on_while_the_lock_is_renewed() {
        int code = shell.concord("lock nightly --ttl 6s -- sleep 5");

        assertThat(code).isZero();
    }

    @Test
    void a_command_that_ignores_the_signal_is_killed() {
        int code = losing(this::expire, "trap '' TERM; touch $0; while :; do sleep 1; done");

        assertThat(code).isEqualTo(6);
    }

    /** The shell ends at once, and the process that it has started does not. */
    @Test
    void all_that_a_command_has_started_has_ended_when_the_lock_is_given_up() throws IOException {
        var child = directory.resolve("started");

        int code = losing(
                this::expire, "sh -c 'trap \"\" TERM; echo $$ > " + child + "; while :; do sleep 0.1; done'; echo");

        assertThat(code).isEqualTo(6);
        assertThat(ProcessHandle.of(Long.parseLong(Files.readString(child).strip()))
                        .filter(Proc::isRunning))
                .isEmpty();
    }

    @Test
    void a_command_that_cannot_be_started_is_an_error_on_this_machine() {
        assertThat(shell.concord("lock nightly -- /no/such/command")).isEqualTo(1);

        assertLeaseIsRevoked();
    }

    @Test
    void options_choose_the_kind_of_lock() {
        assertThat(shell.concord("lock a --wait 0s --shared -- true")).isZero();
        assertThat(shell.concord("lock a --wait 0s --permits 3 -- true")).isZero();
        assertThat(shell.concord("elect a --wait 0s --value me -- true")).isZero();

        assertThat(shell.tap().lines())
                .anyMatch(line -> line.startsWith("POST /v1/locks/a?shared=true"))
                .anyMatch(line -> line.startsWith("POST /v1/semaphores/a?permits=3"));
        assertThat(shell.tap().requests("POST /v1/elections/a?").get(0).body()).isEqualTo("me");
        assertThat(shell.concord("lock a --shared --permits 3 -- true")).isEqualTo(2);
        assertThat(shell.concord("lock a")).isEqualTo(2);
    }

    @Test
    void a_command_that_is_cut_off_ends_before_a_rival_has_the_lock() throws IOException {
        var pid = directory.resolve("pid");
        var script = "trap '' TERM; echo $$ > $0.new; mv $0.new $0; while :; do sleep 0.1; done";
        shell.tap().before(request -> {
            if (Files.exists(pid)) {
                request.fail(504, SLOW);
            }
        });
        var code = CompletableFuture.supplyAsync(() -> shell.run(
                "lock", "nightly", "--ttl", "4s", "--timeout", "2s", "--", "sh", "-c", script, pid.toString()));
        await().until(() -> Files.exists(pid));
        var job =
                ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).orElseThrow();

        shell.store().connect().locks().acquire("nightly", Duration.ofMinutes(1));

        assertThat(Proc.isRunning(job)).isFalse();
        assertThat(code).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(6);
    }

    @Test
    void a_name_of_any_text_is_the_same_lock_as_in_java() {
        var java = shell.store().connect();
        for (var name : List.of("orders/42", "a+b@example.org", "müller", "my app")) {
            var held = java.locks().acquire(name, Duration.ZERO);
            assertThat(shell.run("lock", name, "--wait", "0s", "--", "true"))
                    .as(name)
                    .isEqualTo(4);

            held.close();

            assertThat(shell.run("lock", name, "--wait", "0s", "--", "true"))
                    .as(name)
                    .isZero();
            assertThat(shell.run("elect", name, "--wait", "0s", "--", "true"))
                    .as(name)
                    .isZero();
        }
        assertThat(shell.run("lock", "two\nlines", "--", "true")).isEqualTo(4);
    }

    @Test
    void a_cluster_that_does_not_answer_is_unavailable() {
        assertThat(shell.concord("lock nightly --timeout 300ms -- true", FakeEndpoints.closedPort()))
                .isEqualTo(5);
    }

    @Test
    void a_time_to_live_that_is_shorter_than_an_answer_is_not_tried_for_ever() {
        assertThat(shell.concord("lock nightly --ttl 1ms -- true")).isEqualTo(5);

        assertThat(shell.err.toString()).contains("give a longer --ttl");
    }

    @Test
    void a_token_that_may_not_write_is_refused() {
        shell.logIn("carol", "concord-reader");

        assertThat(lock("exit 0")).isEqualTo(4);
    }

    @Test
    void the_certificates_of_the_ca_file_are_trusted_whatever_its_name_is() throws Exception {
        var authority = new TestCertificates("authority");
        var file = Files.writeString(directory.resolve("ca.p12"), authority.authority());
        var forbidden = "{\"code\":\"forbidden\",\"effect\":\"refused\",\"detail\":\"not for you\"}";
        var node = shell.endpoints.open(
                authority.client("CN=n1"), exchange -> FakeEndpoints.answer(exchange, 403, forbidden));

        assertThat(shell.concord("lock nightly --ca-file " + file + " -- true", node))
                .as(shell.err.toString())
                .isEqualTo(4);
        assertThat(shell.concord("lock nightly --ca-file " + file + ".missing -- true", node))
                .isEqualTo(1);
    }

    @Test
    void a_token_file_is_read_again_when_its_token_is_rejected() throws IOException {
        var file = Files.writeString(directory.resolve("token"), "expired");
        var token = shell.token("alice", "concord-writer");
        shell.tap()
                .before(request ->
                        assertThatCode(() -> Files.writeString(file, token)).doesNotThrowAnyException());
        var endpoint = shell.tap().endpoint().toString();

        int code = Concord.run(
                Terminal.plain(shell.out, shell.err),
                "lock",
                "nightly",
                "--endpoint",
                endpoint,
                "--token-file",
                file.toString(),
                "--",
                "true");

        assertThat(code).as(shell.err.toString()).isZero();
    }
}
