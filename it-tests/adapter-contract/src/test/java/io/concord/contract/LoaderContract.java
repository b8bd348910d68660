package io.concord.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules for an adapter that runs the application's loader or cached method itself. */
abstract class LoaderContract extends AdapterContract<CacheUnderTest> {
    @Test
    final void under_steady_traffic_the_loads_of_two_instances_stop() {
        var caches = List.of(start(), start());
        table.loadAs(Unequal.WITH_TIME);

        try (var traffic = new Traffic(thread -> caches.get(thread % 2).read(KEY))) {
            traffic.awaitEndOfLoads(table);
        }

        assertThat(warnings.about(CACHE)).isEmpty();
    }
}
