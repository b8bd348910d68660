package io.concord.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules for an adapter that has {@code refresh-after}. Its refresh must have ended when the read returns. */
abstract class RefreshContract extends LoaderContract {
    private static final String REFRESH = "refresh-after=1m";

    private void awaitRefreshTime(CacheUnderTest... caches) {
        // An instance that is idle for a minute unsubscribes.
        for (int step = 0; step < 2; step++) {
            store.advance(Duration.ofSeconds(31));
            List.of(caches).forEach(cache -> cache.evict("unused"));
        }
    }

    @Test
    final void under_steady_traffic_each_instance_refreshes_a_value_once() {
        var caches = List.of(start(REFRESH), start(REFRESH));
        table.loadAs(Unequal.WITH_TIME);
        caches.forEach(cache -> cache.read(KEY));
        awaitRefreshTime(caches.get(0), caches.get(1));

        try (var traffic = new Traffic(thread -> caches.get(thread % 2).read(KEY))) {
            traffic.awaitEndOfLoads(table);
        }

        assertThat(table.loads()).isEqualTo(4);
    }

    @Test
    final void a_slow_refresh_never_undoes_an_eviction() {
        var reader = start(REFRESH);
        var writer = start(REFRESH);
        reader.read(KEY);
        awaitRefreshTime(reader, writer);
        duringNextLoad(() -> {
            table.change(KEY);
            writer.evict(KEY);
        });

        reader.read(KEY);

        assertThat(table.loads()).isEqualTo(2);
        assertThat(reader.read(KEY)).isEqualTo(new Table.Row(KEY, 1));
    }
}
