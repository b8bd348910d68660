package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.EmbeddedConcord;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Runs the {@link AuditContract} on the embedded server. */
@BesideSharedCluster
@Tag("wide")
class AuditIT extends AuditContract {
    private static final Path DIRECTORY = Clusters.emptied("embedded-audit-log");

    private static EmbeddedHost host;

    AuditIT() {
        super(host, DIRECTORY);
    }

    @BeforeAll
    static void start() {
        host = EmbeddedHost.start(EmbeddedConcord.builder()
                .setting("concord.audit.file", DIRECTORY.resolve("audit.jsonl").toString())
                .setting("concord.audit.events", EVENTS));
    }

    @AfterAll
    static void stop() {
        var log = host.takeLog();
        host.close();
        // One test makes the directory unusable for a while.
        assertThat(log).allMatch(line -> line.matches(".*the audit log .*can(not)? be written.*"));
    }
}
