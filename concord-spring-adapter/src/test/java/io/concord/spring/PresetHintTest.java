package io.concord.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.ConcordTest;
import io.concord.settings.CacheSetting;
import org.junit.jupiter.api.Test;

@ConcordTest
class PresetHintTest {
    @Test
    void a_manager_without_any_choice_suggests_the_preset_once() {
        var manager = ConcordCacheManager.builder().build();
        try (var log = new LogLines(CacheSetting.class)) {
            manager.getCache("hinted-prices");
            manager.getCache("hinted-offers");

            assertThat(log.lines())
                    .filteredOn(line -> line.contains("'hinted-"))
                    .singleElement()
                    .asString()
                    .startsWith("INFO")
                    .contains("concord.cache.preset=local", "concord.client.preset=local");
        } finally {
            manager.destroy();
        }
    }
}
