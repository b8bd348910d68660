package io.concord.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The rules for an adapter whose application can ask for a refresh. */
// Justification: the traffic only marks a span of time.
@SuppressWarnings("try")
abstract class ExplicitRefreshContract extends RefreshContract {
    /** {@link #open} adds the method of each instance that refreshes a key, and waits for the end. */
    final List<Consumer<String>> refreshes = new ArrayList<>();

    @Test
    final void readers_keep_hitting_while_refreshes_of_an_unchanged_row_overlap() {
        var cache = start();
        cache.read(KEY);
        var asked = new AtomicInteger();
        table.loadAs(row -> {
            Threads.work(Traffic.LOAD_TIME);
            return row;
        });

        try (var traffic = new Traffic(thread -> {
            if (thread % 2 == 0) {
                asked.incrementAndGet();
                refreshes.get(0).accept(KEY);
            }
            cache.read(KEY);
        })) {
            await().until(() -> table.loads() > 100);
        }

        assertThat(table.loads()).isLessThanOrEqualTo(1 + asked.get());
        assertThat(warnings.about(CACHE)).isEmpty();
    }

    @Test
    final void a_refresh_waits_for_no_other_and_the_slower_one_leaves_no_stale_value() {
        var cache = start();
        cache.read(KEY);
        var second = new CompletableFuture<Boolean>();
        table.duringNextLoad(() -> {
            table.change(KEY);
            second.completeAsync(() -> {
                        refreshes.get(0).accept(KEY);
                        return true;
                    })
                    .completeOnTimeout(false, 10, TimeUnit.SECONDS)
                    .join();
        });

        refreshes.get(0).accept(KEY);

        assertThat(second).isCompletedWithValue(true);
        assertThat(cache.read(KEY)).isEqualTo(table.row(KEY));
    }

    @Test
    final void a_refresh_after_a_change_never_takes_the_result_of_an_earlier_load() {
        var cache = start();
        table.loadAs(row -> {
            Threads.work(Duration.ofMillis(2));
            return row;
        });

        try (var traffic = new Traffic(thread -> {
            int version = table.change(KEY).version();
            refreshes.get(0).accept(KEY);
            assertThat(((Table.Row) cache.read(KEY)).version()).isGreaterThanOrEqualTo(version);
        })) {
            await().until(() -> table.loads() > 50);
        }
    }

    @Test
    final void instances_whose_refreshes_evict_each_other_name_the_cause_and_the_remedy() {
        start();
        start();
        table.loadAs(row -> List.of(row, System.nanoTime()));

        for (int refresh = 0; refresh < 30; refresh++) {
            refreshes.get(refresh % 2).accept(KEY);
        }

        assertThat(warnings.about(CACHE))
                .isNotEmpty()
                .allSatisfy(
                        line -> assertThat(line).contains("refreshAfterWrite").doesNotContain("put-after-miss"));
    }
}
