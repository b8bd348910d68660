package io.concord.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.client.Concord;
import io.concord.client.HeldLock;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ShutdownTest {
    @ApplicationScoped
    static class Orders {
        private final CompletableFuture<HeldLock> lock = new CompletableFuture<>();
        private final CompletableFuture<Boolean> kept = new CompletableFuture<>();

        @Inject
        Concord concord;

        CompletableFuture<Boolean> ship() {
            lock.complete(concord.locks().acquire("orders", Duration.ofSeconds(30)));
            return kept;
        }

        @PreDestroy
        void awaitTasks() {
            kept.complete(lock.join().isHeld() && lock.join().closeAsync().join());
        }
    }

    @Test
    void a_bean_keeps_its_lock_until_it_is_destroyed() {
        var application = Applications.start(Map.of(), Orders.class);
        var kept = application.select(Orders.class).get().ship();

        application.close();

        assertThat(kept).isCompletedWithValue(true);
    }
}
