package io.concord.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Rate limits, large deletions and the names of lock holders. */
@ConcordTest
class EverydayJobsTest {
    private final EmbeddedConcord store;
    private final Concord concord;

    EverydayJobsTest(EmbeddedConcord store) {
        this.store = store;
        this.concord = store.connect();
    }

    @AfterEach
    void close() {
        concord.close();
    }

    @Test
    void a_window_ends_under_traffic() {
        var window = Ttl.window(Duration.ofMinutes(10));
        var counts = new ArrayList<Long>();

        for (int i = 0; i < 4; i++) {
            counts.add(concord.entries().increment("alice", 1, window));
            counts.add(
                    concord.transaction().increment("bob", 10, window).commit().number("bob"));
            store.advance(Duration.ofMinutes(4));
        }

        assertThat(counts).containsExactly(1L, 10L, 2L, 20L, 3L, 30L, 1L, 10L);
    }

    @Test
    void a_large_deletion_reaches_its_watcher_and_spares_the_others() {
        var entries = concord.entries();
        for (int i = 0; i < 40; i++) {
            entries.as(Codec.BYTES).put("pages/" + i, new byte[1_000_000]);
        }
        var pages = new AtomicInteger();
        var config = new AtomicInteger();
        entries.watch("pages/", change -> pages.incrementAndGet());
        entries.watch("config/", change -> config.incrementAndGet());

        entries.deleteAll("pages/");
        entries.put("config/limit", "5");

        await().atMost(Duration.ofSeconds(30)).until(() -> pages.get() == 40 && config.get() == 1);
    }

    @Test
    void a_lock_names_its_instance() {
        var lock = concord.locks().reentrantLock("report");
        lock.lock();

        assertThat(concord.entries().list("locks/report/").iterator().next().tags())
                .singleElement()
                .asString()
                .endsWith("(pid " + ProcessHandle.current().pid() + ")");
        lock.unlock();
    }
}
