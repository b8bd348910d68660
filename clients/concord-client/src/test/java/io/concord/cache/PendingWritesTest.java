package io.concord.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cache.backend.Scope;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PendingWritesTest {
    @Test
    void a_write_is_settled_before_its_caller_continues() {
        var count = new AtomicInteger();
        var pendingWrites = new PendingWrites(count);
        var write = new CompletableFuture<Boolean>();
        var seen = pendingWrites.track(Scope.ALL, write).thenApply(done -> count.get() == 0);

        write.complete(true);

        assertThat(seen).isCompletedWithValue(true);
    }
}
