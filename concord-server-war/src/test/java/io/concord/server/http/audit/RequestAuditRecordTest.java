package io.concord.server.http.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.concord.core.access.Permission;
import io.concord.core.access.Role;
import io.concord.core.access.Rules;
import io.concord.core.access.Verb;
import io.concord.core.command.Administration;
import io.concord.core.model.Author;
import io.concord.core.model.EntryName;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.model.RequestId;
import io.concord.core.model.Token;
import io.concord.core.model.Value;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Refusal;
import io.concord.core.protocol.ErrorCode;
import io.concord.server.audit.AuditKind;
import io.concord.server.audit.AuditLog;
import io.concord.server.audit.AuditSettings;
import io.concord.server.audit.Uncounted;
import io.concord.server.service.AccessControl;
import io.concord.server.service.Caller;
import io.concord.server.service.RequestFailure;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RequestAuditRecordTest {
    private static final AccessControl ACCESS = new AccessControl();

    private static final Author ALICE = new Author("https://idp", "alice");
    private static final RequestId R1 = new RequestId("r-1");
    private static final String SECRET = "nobody-may-see-this";

    @TempDir
    Path directory;

    private Set<AuditKind> kinds = Set.of();
    private boolean failClosed = true;
    private final List<AuditLog> logs = new ArrayList<>();

    @AfterEach
    void close() {
        logs.forEach(AuditLog::close);
    }

    private AuditLog log() {
        return logs.get(logs.size() - 1);
    }

    private Path file() {
        return directory.resolve("logs").resolve("audit.jsonl");
    }

    private RequestAuditRecord auditRecord(String method, String path, String query) throws IOException {
        var log = new AuditLog(
                new AuditSettings(file(), 1 << 20, Duration.ofDays(1), 1, failClosed, kinds),
                "n1",
                new Uncounted(),
                Clock.systemUTC());
        log.start();
        logs.add(log);
        return new RequestAuditRecord(log, RequestLine.of(request(method, path, query)));
    }

    private HttpServletRequest request(String method, String path, String query) {
        var answers = Map.<String, Object>of(
                "getRemoteAddr",
                "192.0.2.7",
                "getRemotePort",
                40_001,
                "getMethod",
                method,
                "getRequestURI",
                path,
                "getContextPath",
                "",
                "getQueryString",
                query);
        return (HttpServletRequest) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {HttpServletRequest.class}, (proxy, called, arguments) -> {
                    var answer = answers.get(called.getName());
                    if (answer == null) {
                        throw new AssertionError("nobody may ask a request for " + called.getName());
                    }
                    return answer;
                });
    }

    private static Caller caller(RequestAuditRecord auditRecord, Role role) {
        var caller = new Caller(ALICE, Optional.of(new Token("t-1", 0)), Set.of(role), Optional.empty())
                .withAuditRecord(auditRecord);
        auditRecord.identified(caller);
        return caller;
    }

    /** Returns the lines about requests. */
    private List<String> lines() throws IOException {
        log().close();
        return Files.readAllLines(file()).stream()
                .filter(line -> line.contains("\"event\":\"request\""))
                .toList();
    }

    private static DataOperation.Put put(String key) {
        return new DataOperation.Put(
                new EntryName(Namespace.DEFAULT, new Key(key)),
                Value.of(SECRET.getBytes(StandardCharsets.UTF_8), "text/plain"),
                Precondition.none(),
                Expiry.byDefault(),
                false);
    }

    @Test
    void the_control_of_a_cache_is_recorded_although_writes_are_not() throws IOException {
        var auditRecord = auditRecord("PUT", "/v1/caches/max-age", "namespace=default");
        ACCESS.require(caller(auditRecord, Role.WRITER), Rules.NONE, List.of(Permission.everything(Verb.WRITE)));

        auditRecord.controlsCache();
        auditRecord.submitted(R1, new Administration.SetMaxAge(Namespace.DEFAULT, 5_000));
        auditRecord.finished(200, null, 1);

        assertThat(lines()).singleElement().asString().contains("alice", "set-max-age", "\"ageMillis\":5000");
    }

    @Test
    void a_line_has_the_name_beside_the_subject() throws IOException {
        var auditRecord = auditRecord("GET", "/v1/rules", "");

        auditRecord.identified(new Caller(ALICE, Set.of()).named("Alice \"Al\" Lee"));
        auditRecord.finished(403, "forbidden", 1);

        assertThat(lines())
                .singleElement()
                .asString()
                .contains("\"subject\":\"alice\"", "\"subjectName\":\"Alice \\\"Al\\\" Lee\"");
    }

    @Test
    void an_admin_request_is_on_disk_before_it_is_carried_out() throws IOException {
        var auditRecord = auditRecord("POST", "/v1/some/route/of/tomorrow", "");

        ACCESS.require(caller(auditRecord, Role.ADMIN), Rules.NONE, List.of(Permission.everything(Verb.ADMIN)));

        assertThat(Files.readString(file()))
                .contains("\"kind\":\"admin\",\"outcome\":\"begun\"")
                .contains(
                        "\"issuer\":\"https://idp\",\"subject\":\"alice\",\"tokenId\":\"t-1\",\"address\":\"192.0.2.7\",\"port\":40001,"
                                + "\"method\":\"POST\",\"path\":\"/v1/some/route/of/tomorrow\"");
        auditRecord.decided(Verb.ADMIN, true);
        auditRecord.finished(200, null, 17);
        assertThat(lines()).hasSize(2);
        assertThat(lines().get(1)).contains("\"outcome\":\"allowed\"").contains("\"status\":200,\"revision\":17");
    }

    @Test
    void an_admin_request_that_cannot_be_recorded_is_refused_unless_configured_otherwise() throws IOException {
        var auditRecord = auditRecord("POST", "/v1/cluster/snapshot", "");
        Files.move(directory.resolve("logs"), directory.resolve("aside"));
        Files.writeString(directory.resolve("logs"), "no directory");
        await().until(log()::isFailing);

        assertThatThrownBy(() -> ACCESS.require(
                        caller(auditRecord, Role.ADMIN), Rules.NONE, List.of(Permission.everything(Verb.ADMIN))))
                .isInstanceOfSatisfying(
                        RequestFailure.class,
                        failure -> assertThat(failure.code()).isEqualTo(ErrorCode.UNAVAILABLE))
                .hasMessageContaining("concord.audit.fail-closed");
        Files.delete(directory.resolve("logs"));
        Files.move(directory.resolve("aside"), directory.resolve("logs"));
        log().close();

        failClosed = false;
        var open = auditRecord("POST", "/v1/cluster/snapshot", "");
        Files.move(directory.resolve("logs"), directory.resolve("aside"));
        Files.writeString(directory.resolve("logs"), "no directory");
        await().until(log()::isFailing);
        ACCESS.require(caller(open, Role.ADMIN), Rules.NONE, List.of(Permission.everything(Verb.ADMIN)));
        Files.delete(directory.resolve("logs"));
        Files.move(directory.resolve("aside"), directory.resolve("logs"));
    }

    @Test
    void writes_are_recorded_with_their_keys_and_outcomes_but_without_values() throws IOException {
        kinds = Set.of(AuditKind.WRITES);
        var auditRecord = auditRecord("POST", "/v1/batch", "");
        ACCESS.require(caller(auditRecord, Role.WRITER), Rules.NONE, List.of(Permission.everything(Verb.WRITE)));
        auditRecord.submitted(R1, put("a"));
        auditRecord.submitted(R1, put("b"));
        auditRecord.submitted(new RequestId("r-2"), put("c"));
        auditRecord.settled(R1, new DataOutcome.Written(8, 8, 1, Optional.empty()));
        auditRecord.settled(R1, new Refusal.NamespaceMissing(9, Namespace.DEFAULT));

        auditRecord.finished(200, null, 9);

        assertThat(lines()).hasSize(1);
        assertThat(lines().get(0))
                .contains(
                        "\"operation\":\"put\",\"namespace\":\"default\",\"key\":\"a\",\"requestId\":\"r-1\",\"result\":\"ok\","
                                + "\"revision\":8")
                .contains("\"key\":\"b\",\"requestId\":\"r-1\",\"result\":\"namespace-not-found\",\"revision\":9")
                .contains("\"key\":\"c\",\"requestId\":\"r-2\",\"result\":\"unknown\"")
                .doesNotContain(SECRET);
    }

    @Test
    void a_kind_of_request_that_is_not_configured_is_not_recorded() throws IOException {
        var auditRecord = auditRecord("PUT", "/v1/kv/a", "");
        ACCESS.require(caller(auditRecord, Role.WRITER), Rules.NONE, List.of(Permission.everything(Verb.WRITE)));
        auditRecord.submitted(R1, put("a"));

        auditRecord.finished(201, null, 9);

        assertThat(lines()).isEmpty();
    }

    @Test
    void refusals_are_always_recorded_and_so_is_a_batch_that_was_refused_in_part() throws IOException {
        var auditRecord = auditRecord("POST", "/v1/batch", "key=a%22b&secret=" + SECRET + "&tag=t");
        var reader = caller(auditRecord, Role.READER);
        assertThatThrownBy(() -> ACCESS.require(reader, Rules.NONE, List.of(Permission.everything(Verb.WRITE))))
                .isInstanceOf(RequestFailure.class);

        auditRecord.finished(200, null, 3);

        assertThat(lines()).hasSize(1);
        assertThat(lines().get(0))
                .contains("\"outcome\":\"refused\"")
                .contains("\"denied\":\"[write]\"")
                .contains("\"query.key\":\"a%22b\",\"query.tag\":\"t\"")
                .doesNotContain(SECRET);
    }

    @Test
    void writes_are_recorded_even_if_the_same_request_has_refused_operations() throws IOException {
        kinds = Set.of(AuditKind.WRITES);
        var last = auditRecord("POST", "/v1/batch", "");
        for (int i = 0; i < 30; i++) {
            var auditRecord = new RequestAuditRecord(log(), RequestLine.of(request("POST", "/v1/batch", "")));
            var writer = caller(auditRecord, Role.WRITER);
            ACCESS.require(writer, Rules.NONE, List.of(Permission.everything(Verb.WRITE)));
            auditRecord.submitted(R1, put("key-" + i));
            assertThatThrownBy(() -> ACCESS.require(writer, Rules.NONE, List.of(Permission.everything(Verb.ADMIN))))
                    .isInstanceOf(RequestFailure.class);
            auditRecord.finished(200, null, i);
        }
        last.finished(401, "unauthorized", 3);

        assertThat(lines()).filteredOn(line -> line.contains("\"key\":\"key-")).hasSize(30);
    }

    @Test
    void an_unknown_caller_is_recorded_only_with_its_address() throws IOException {
        var auditRecord = auditRecord("GET", "/v1/kv/a", "");

        auditRecord.finished(401, "unauthorized", 3);

        assertThat(lines()).hasSize(1);
        assertThat(lines().get(0))
                .contains("\"kind\":\"none\",\"outcome\":\"refused\"")
                .contains("\"address\":\"192.0.2.7\"")
                .contains("\"code\":\"unauthorized\"")
                .doesNotContain("subject");
    }
}
