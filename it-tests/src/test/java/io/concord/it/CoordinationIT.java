package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.keys.TokenGroup;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Locks, semaphores, elections and services over HTTP and with the command line, at all members of one cluster. */
@OnBothHosts
@Tag("wide")
class CoordinationIT {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Host host;
    private final ExecutorService callers = Executors.newCachedThreadPool();

    /** New for each test, so that tests cannot hold each other's locks. */
    private final String name = "it-" + UUID.randomUUID();

    CoordinationIT(Host host) {
        this.host = host;
    }

    @AfterEach
    void stop() {
        callers.shutdownNow();
    }

    private Client at(int node) {
        return host.client(NODES.get(node % NODES.size()), TokenGroup.WRITER);
    }

    private String lock() {
        return "/v1/locks/" + name;
    }

    private static JsonObject held(HttpResponse<byte[]> response) {
        assertThat(response.statusCode()).as(Client.text(response)).isEqualTo(200);
        return Client.json(response);
    }

    private static long token(HttpResponse<byte[]> response) {
        return held(response).getJsonNumber("token").longValue();
    }

    private CompletableFuture<HttpResponse<byte[]>> waiting(Client client, String target, String... headers) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return client.post(target, headers);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                callers);
    }

    private void awaitWaiting(int count) {
        await().atMost(TIMEOUT)
                .until(() -> Client.json(at(0).send("GET", lock(), null))
                                .getJsonArray("waiting")
                                .size()
                        == count);
    }

    @Test
    void callers_at_all_members_get_the_lock_in_the_order_of_their_requests() throws IOException {
        long token = token(at(0).post(lock()));
        var waiting = new ArrayList<CompletableFuture<HttpResponse<byte[]>>>();
        for (int i = 1; i <= 9; i++) {
            waiting.add(waiting(at(i), lock() + "?wait=25s"));
            awaitWaiting(i);
        }

        for (var next : waiting) {
            assertThat(waiting.stream().filter(CompletableFuture::isDone)).hasSize(waiting.indexOf(next));
            assertThat(at(1).send("DELETE", lock() + "?token=" + token, null).statusCode())
                    .isEqualTo(204);
            assertThat(next).succeedsWithin(TIMEOUT);
            assertThat(token(next.join())).isGreaterThan(token);
            token = token(next.join());
        }
    }

    @Test
    void a_held_lock_is_refused_with_its_holder_and_ends_with_its_time_to_live_but_not_before() throws IOException {
        long sent = System.nanoTime();
        long first = token(at(0).post(lock() + "?ttl=2s"));

        var refused = at(1).post(lock() + "?wait=100ms");
        assertThat(Client.code(refused)).isEqualTo("lock-held");
        assertThat(Client.json(refused).getJsonObject("holder").getString("owner"))
                .isEqualTo("alice");

        assertThat(token(at(2).post(lock() + "?wait=25s"))).isGreaterThan(first);
        assertThat(Duration.ofNanos(System.nanoTime() - sent)).isGreaterThanOrEqualTo(Duration.ofSeconds(2));
        assertThat(Client.code(at(0).post(lock() + "?token=" + first))).isEqualTo("lock-lost");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_caller_that_disconnects_leaves_the_queue(boolean hasRequestId) throws IOException {
        token(at(0).post(lock() + "?ttl=5m"));
        var endpoint = at(1).endpoint();

        try (var socket = new Socket(endpoint.getHost(), endpoint.getPort())) {
            var head = "POST " + lock()
                    + "?wait=60s HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\nAuthorization: Bearer "
                    + host.token(TokenGroup.WRITER) + (hasRequestId ? "\r\nIdempotency-Key: " + name : "");
            socket.getOutputStream().write((head + "\r\n\r\n{}").getBytes(StandardCharsets.US_ASCII));
            awaitWaiting(1);
        }

        awaitWaiting(0);
    }

    @Test
    void a_request_that_is_repeated_at_another_member_keeps_its_place() throws IOException {
        long first = token(at(0).post(lock()));
        waiting(at(1), lock() + "?wait=25s", "Idempotency-Key", name);
        awaitWaiting(1);
        var other = waiting(at(1), lock() + "?wait=25s");
        awaitWaiting(2);

        var repeated = waiting(at(2), lock() + "?wait=25s", "Idempotency-Key", name);
        at(0).send("DELETE", lock() + "?token=" + first, null);

        assertThat(repeated).succeedsWithin(TIMEOUT);
        assertThat(token(repeated.join())).isGreaterThan(first);
        assertThat(other).isNotDone();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    PUT    | /v1/kv/NAME                                  | x
                    POST   | /v1/kv/NAME?op=increment                     |
                    POST   | /v1/kv/NAME?op=touch&ttl=1h                  |
                    PUT    | /v1/kv?key=NAME                              | x
                    DELETE | /v1/kv/NAME                                  |
                    DELETE | /v1/kv?prefix=NAME                           |
                    DELETE | /v1/kv?tag=NAME                              |
                    DELETE | /v1/tags/NAME                                |
                    PUT    | /v1/namespaces/default/kv/NAME               | x
                    DELETE | /v1/namespaces/default/kv/NAME               |
                    POST   | /v1/txn                                      | {"then":[{"op":"put","key":"NAME","value":"x"}]}
                    POST   | /v1/txn | {"compare":[{"key":"NAME","target":"exists","operand":false}],"else":[{"op":"delete","key":"NAME"}]}
                    PUT    | /v1/services/NAME/1                          | {"address":"a","port":1}
                    DELETE | /v1/services/NAME/1                          |
                    POST   | /v1/semaphores/NAME                          |
                    """)
    void a_write_with_a_fence_works_until_the_lock_is_lost(String method, String target, @Nullable String body)
            throws IOException {
        var held = held(at(0).post(lock()));
        at(0).sendJson("PUT", "/v1/kv/" + name + "?tag=" + name, "7");

        var carriedOut = fenced(method, target, body, held.getString("fence"));
        assertThat(carriedOut.statusCode()).as(Client.text(carriedOut)).isLessThan(300);

        at(2).send("DELETE", lock() + "?token=" + held.getJsonNumber("token"), null);
        at(0).sendJson("PUT", "/v1/kv/" + name + "?tag=" + name, "7");
        var before =
                Client.json(at(0).send("GET", "/v1/kv?prefix=" + name, null)).getJsonArray("entries");

        var refused = fenced(method, target, body, held.getString("fence"));
        assertThat(refused.statusCode()).isEqualTo(412);
        assertThat(Client.code(refused)).isEqualTo("lock-lost");
        assertThat(Client.json(at(0).send("GET", "/v1/kv?prefix=" + name, null)).getJsonArray("entries"))
                .isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    PUT  | /v1/namespaces/NAME   |
                    POST | /v1/leases?ttl=1s     |
                    POST | /v1/txn?dry-run=true  | {"then":[{"op":"put","key":"NAME","value":"x"}]}
                    """)
    void a_request_that_cannot_have_a_fence_refuses_it(String method, String target, @Nullable String body)
            throws IOException {
        var held = held(at(0).post(lock()));

        var refused = fenced(method, target, body, held.getString("fence"));

        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(Client.text(refused)).contains("Concord-Fence");
    }

    private HttpResponse<byte[]> fenced(String method, String target, @Nullable String body, String fence)
            throws IOException {
        var client = at(1);
        var named = target.replace("NAME", name);
        return body == null
                ? client.send(method, named, null, "Concord-Fence", fence)
                : client.sendJson(method, named, body.replace("NAME", name), "Concord-Fence", fence);
    }

    @Test
    void a_semaphore_has_as_many_holders_as_permits() throws IOException {
        var semaphore = "/v1/semaphores/" + name + "?permits=2";

        assertThat(at(0).post(semaphore).statusCode()).isEqualTo(200);
        assertThat(at(1).post(semaphore).statusCode()).isEqualTo(200);

        assertThat(Client.code(at(2).post(semaphore))).isEqualTo("lock-held");
    }

    @Test
    void all_members_show_the_value_of_the_leader() throws IOException {
        var election = "/v1/elections/" + name;
        assertThat(at(0).sendJson("POST", election, "{\"node\":7}").statusCode())
                .isEqualTo(200);
        assertThat(at(1).sendJson("POST", election, "{\"node\":8}").statusCode())
                .isEqualTo(409);

        for (int node = 0; node < NODES.size(); node++) {
            var holders = Client.json(at(node).send("GET", election, null)).getJsonArray("holders");
            assertThat(holders).hasSize(1);
            assertThat(holders.getJsonObject(0).getJsonObject("value").getInt("node"))
                    .isEqualTo(7);
        }
    }

    @Test
    void an_instance_of_a_service_is_listed_until_it_stops_registering() throws IOException {
        var service = "/v1/services/" + name;
        var instance = "{\"address\":\"10.0.0.7\",\"port\":8080,\"metadata\":{\"zone\":\"a\"}}";

        var first = at(0).sendJson("PUT", service + "/1?ttl=2s", instance);
        assertThat(first.statusCode()).isEqualTo(201);
        var renewed = at(1).sendJson("PUT", service + "/1?ttl=2s", instance);
        assertThat(renewed.statusCode()).isEqualTo(200);
        at(1).sendJson("PUT", service + "/2?ttl=never", instance);

        var listed = Client.json(at(2).send("GET", service, null)).getJsonArray("instances");
        assertThat(listed).hasSize(2);
        assertThat(listed.getJsonObject(0).getJsonObject("metadata").getString("zone"))
                .isEqualTo("a");
        assertThat(listed.getJsonObject(1).getBoolean("healthy")).isFalse();
        await().atMost(TIMEOUT)
                .until(() -> Client.json(at(2).send("GET", service + "?healthy=true", null))
                        .getJsonArray("instances")
                        .isEmpty());
        at(0).send("DELETE", service + "/2", null);
    }

    @Test
    void a_command_runs_with_the_fence_of_its_lock_and_frees_the_lock_when_it_ends() throws IOException {
        var work = new String[] {"lock", name, "--", "sh", "-c", "echo \"$CONCORD_FENCE\"; exit 9"};

        var ended = shell().start(Shell.command("concord", work)).await();

        assertThat(ended.exitCode()).as(ended.err()).isEqualTo(9);
        assertThat(ended.out()).startsWith(name + ";");
        var late = shell().concord("put", name, "x", "--fence", ended.out().strip());
        assertThat(late.exitCode()).isEqualTo(4);
        assertThat(late.err()).contains("(lock-lost, 412)");
        held(at(0).post(lock()));
        var refused = shell().concord("lock", name, "--wait", "0s", "--", "true");
        assertThat(refused.exitCode()).isEqualTo(4);
        assertThat(refused.err()).contains("'alice' holds the lock");
    }

    @Test
    void a_terminated_command_ends_its_work_and_releases_the_lock() throws Exception {
        var running = shell().start("exec " + Shell.command("concord", "lock", name, "--", "sleep", "300"));
        await().atMost(TIMEOUT).until(() -> holders() == 1);
        var work = await().atMost(TIMEOUT)
                .until(() -> running.process().descendants().toList(), processes -> !processes.isEmpty());

        running.process().destroy();

        assertThat(running.process().onExit()).succeedsWithin(TIMEOUT);
        assertThat(running.process().exitValue()).isEqualTo(143);
        assertThat(work).noneMatch(ProcessHandle::isAlive);
        assertThat(holders()).isZero();
    }

    private int holders() throws IOException {
        return Client.json(at(0).send("GET", lock(), null))
                .getJsonArray("holders")
                .size();
    }

    private Shell shell() {
        return Shell.of(host, TokenGroup.WRITER);
    }
}
