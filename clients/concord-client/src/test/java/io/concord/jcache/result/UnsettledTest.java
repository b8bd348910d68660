package io.concord.jcache.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class UnsettledTest {
    @Test
    void a_write_is_settled_before_its_caller_continues() {
        var unsettled = new Unsettled(new SimulatedCluster(1).new Link(), new Resends());
        var write = new CompletableFuture<Boolean>();
        var seen = unsettled.track(Scope.ALL, write).thenApply(done -> unsettled.isEmpty());

        write.complete(true);

        assertThat(seen).isCompletedWithValue(true);
    }
}
