package io.concord.server.service.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.model.EntryName;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.WriterClaims;
import io.concord.core.state.Keyspace;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ClaimTableTest {
    private static final EntryName SEAT = new EntryName(Namespace.DEFAULT, WriterClaims.ofHolder(new Key("s:seat")));

    private final AtomicLong nanos = new AtomicLong();
    private final ClaimTable table = new ClaimTable(new Keyspace()::view, nanos::get);

    @Test
    void a_writer_keeps_its_claim_under_a_new_leader_until_it_stops_renewing() {
        var rival = new BatchOperation.Claim(SEAT, 2, WriterClaims.MILLIS);
        table.awaitRenewals();

        assertThat(table.decide(rival)).isFalse();
        assertThat(table.decide(new BatchOperation.Claim(SEAT, 1, WriterClaims.RENEWAL_MILLIS)))
                .isTrue();
        nanos.set(TimeUnit.SECONDS.toNanos(2));
        assertThat(table.decide(rival)).isFalse();
        nanos.set(TimeUnit.SECONDS.toNanos(4));
        assertThat(table.decide(rival)).isTrue();
    }
}
