package io.concord.server.service.locks;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.access.Role;
import io.concord.core.model.Author;
import io.concord.core.model.Expiry;
import io.concord.core.model.RequestId;
import io.concord.server.http.audit.RequestAuditRecord;
import io.concord.server.http.audit.RequestLine;
import io.concord.server.http.batch.EndpointNode;
import io.concord.server.http.requests.FakeExchange;
import io.concord.server.service.Caller;
import io.concord.server.service.Deadline;
import io.concord.server.service.WriteContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The releases that the audit log records with its default settings. */
class ReleaseAuditTest {
    private static final LockName REPORT = new LockName(LockName.Kind.LOCK, "report");
    private static final Caller ALICE = new Caller(new Author("https://idp", "alice"), Set.of(Role.WRITER));
    private static final Caller BOB = new Caller(new Author("https://idp", "bob"), Set.of(Role.WRITER));

    @TempDir
    Path directory;

    private EndpointNode node;
    private LockService locks;
    private long token;

    @BeforeEach
    void acquire() throws IOException {
        node = EndpointNode.start(directory);
        locks = node.locks();
        var claim = new LockService.Claim(
                REPORT,
                LockQueue.sharing(false),
                Expiry.after(60_000),
                Duration.ZERO,
                ALICE,
                new LockService.Connection(() -> false, true));
        var claimed =
                locks.acquire(by(ALICE, "acquire"), claim).toCompletableFuture().join();
        token = claimed.reply().outcome().revision();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void the_release_by_another_identity_is_recorded_with_the_holder() throws IOException {
        release(BOB);

        assertThat(lines())
                .singleElement()
                .asString()
                .contains("\"subject\":\"bob\"", "\"lock.subject\":\"alice\"", "\"lock.token\":" + token)
                .contains("\"key\":\"locks/report/", "\"result\":\"ok\"");
    }

    @Test
    void a_release_with_a_reason_is_recorded_without_the_reason() throws IOException {
        release(ALICE.withReason("the job hangs"));

        assertThat(lines())
                .singleElement()
                .asString()
                .contains("\"lock.subject\":\"alice\"")
                .doesNotContain("hangs");
    }

    @Test
    void the_release_by_the_holder_and_that_of_a_free_lock_are_not_recorded() throws IOException {
        release(ALICE);
        release(BOB);

        assertThat(lines()).isEmpty();
    }

    private void release(Caller caller) {
        var request = new FakeExchange("DELETE", "/v1/locks/report", new byte[0]).request();
        var auditRecord = new RequestAuditRecord(node.audit(), RequestLine.of(request));
        auditRecord.identified(caller);
        var reply = locks.release(by(caller.withAuditRecord(auditRecord), "release"), REPORT, token)
                .toCompletableFuture()
                .join();
        auditRecord.finished(204, null, reply.outcome().revision());
    }

    private static WriteContext by(Caller caller, String requestId) {
        return new WriteContext(caller, new RequestId(requestId), Deadline.in(Duration.ofSeconds(5)));
    }

    private List<String> lines() throws IOException {
        node.audit().close();
        return Files.readAllLines(directory.resolve("audit.jsonl")).stream()
                .filter(line -> line.contains("\"event\":\"request\""))
                .toList();
    }
}
