package io.concord.cli.locks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code concord lock} and {@code concord elect}. */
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

    /** Runs a script under the lock, and causes the loss before the first renewal after the script has created {@code $0}. */
    private int losing(Runnable loss, String script) {
        var started = directory.resolve("started");
        var lost = new AtomicBoolean();
        shell.tap().before(request -> {
            if (request.line().endsWith("/keep-alive") && Files.exists(started) && !lost.getAndSet(true)) {
                loss.run();
            }
        });
        return shell.run("lock", "nightly", "--ttl", "3s", "--", "sh", "-c", script, started.toString());
    }

    private void expire() {
        shell.store().advance(Duration.ofMinutes(1));
    }

    /** Returns the ids of the leases that the commands were granted. */
    private List<String> leases() {
        return shell.tap().requests("POST /v1/leases?").stream()
                .map(request -> request.answerJson().getJsonNumber("id").toString())
                .toList();
    }

    private String lease() {
        return leases().get(leases().size() - 1);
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

        assertThat(shell.tap().lines())
                .containsExactly(
                        "POST /v1/leases?ttl=PT30S",
                        "POST /v1/locks/nightly?lease=" + lease() + "&wait=PT0S",
                        "DELETE /v1/leases/" + lease());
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
        assertThat(shell.err.toString()).contains("'bob' holds the lock 'nightly'", "(lock-held, 409)");
        assertThat(shell.tap().last().line()).isEqualTo("DELETE /v1/leases/" + lease());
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
        // The first lease ends in the queue, the second one before it gets there.
        shell.tap().before(request -> {
            if (request.line().startsWith("POST /v1/elections") && leases().size() == 2) {
                shell.http("DELETE", "/v1/leases/" + lease(), "");
                shell.store().revokeLeadership("nightly");
            }
        });

        var code = CompletableFuture.supplyAsync(() -> shell.run("elect", "nightly", "--", "sh", "-c", "exit 9"));
        await().ignoreExceptions()
                .until(() -> shell.read("/v1/leases/" + lease()).contains("nightly"));
        shell.http("DELETE", "/v1/leases/" + lease(), "");

        assertThat(code).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(9);
        assertThat(requestIds("POST /v1/elections")).hasSize(3).doesNotHaveDuplicates();
        assertThat(shell.tap().requests("DELETE /v1/leases/")).hasSize(3);
        assertThat(shell.err.toString()).contains("the place in the queue of 'nightly' was lost; asking again");
    }

    @Test
    void a_command_is_ended_when_the_lease_is_gone() {
        int code = losing(this::expire, "touch $0; exec sleep 300");

        assertThat(code).isEqualTo(6);
        assertThat(shell.err.toString())
                .contains("lease " + lease(), "(lease-not-found, 404)")
                .contains("the lock was lost, and the command was ended before it was done");
    }

    @Test
    void a_command_is_ended_when_the_lock_was_released_though_the_lease_is_alive() {
        int code = losing(() -> shell.store().revokeLock("nightly"), "touch $0; exec sleep 300");

        assertThat(code).isEqualTo(6);
        assertThat(shell.err.toString()).contains("another caller has released the lock");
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
        assertThat(ProcessHandle.of(Long.parseLong(Files.readString(child).strip())))
                .isEmpty();
    }

    @Test
    void a_command_that_cannot_be_started_is_an_error_on_this_machine() {
        assertThat(shell.concord("lock nightly -- /no/such/command")).isEqualTo(1);

        assertThat(shell.tap().last().line()).isEqualTo("DELETE /v1/leases/" + lease());
    }

    @Test
    void options_choose_the_kind_of_lock() {
        assertThat(shell.concord("lock a --wait 0s --shared -- true")).isZero();
        assertThat(shell.concord("lock a --wait 0s --permits 3 -- true")).isZero();
        assertThat(shell.concord("elect a --wait 0s --value me -- true")).isZero();

        assertThat(shell.tap().lines())
                .contains(
                        "POST /v1/locks/a?shared=true&lease=" + leases().get(0) + "&wait=PT0S",
                        "POST /v1/semaphores/a?permits=3&lease=" + leases().get(1) + "&wait=PT0S",
                        "POST /v1/elections/a?lease=" + leases().get(2) + "&wait=PT0S");
        assertThat(shell.concord("lock a --shared --permits 3 -- true")).isEqualTo(2);
        assertThat(shell.concord("lock a")).isEqualTo(2);
    }
}
