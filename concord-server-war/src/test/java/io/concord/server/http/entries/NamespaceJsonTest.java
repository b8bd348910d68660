package io.concord.server.http.entries;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.model.Evictable;
import io.concord.core.model.EvictionSettings;
import io.concord.core.model.Namespace;
import io.concord.core.model.NamespaceSettings;
import io.concord.core.state.NamespaceSummary;
import io.concord.server.service.cache.CacheUse;
import jakarta.json.JsonObjectBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NamespaceJsonTest {
    private static final Namespace PRICES = new Namespace("prices");

    /** Returns the answer for a cache that its application has made evictable, with 100 entries and 900 bytes. */
    private static JsonObjectBuilder read(NamespaceSettings operator) {
        var eviction = new EvictionSettings(Evictable.UNSET, Evictable.YES, 100, 900);
        return NamespaceJson.described(
                new NamespaceSummary(PRICES, eviction.under(operator), operator, eviction, 1, 2, 3, 4),
                new CacheUse.Counts(5, 6, 0),
                2);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 50, 100})
    void writing_an_answer_back_changes_nothing(long operatorLimit) {
        var operator = new NamespaceSettings(60_000, operatorLimit, 0);

        var asked = NamespaceJson.ofOperator(PRICES, read(operator).build());

        assertThat(NamespaceJson.settings(asked)).contains(operator);
        assertThat(NamespaceJson.evictable(asked)).isEmpty();
    }

    @Test
    void edited_settings_override_the_application() {
        var edited = read(NamespaceSettings.NONE).add("maxBytes", 500).add("evictable", false);

        var asked = NamespaceJson.ofOperator(PRICES, edited.build());

        assertThat(NamespaceJson.settings(asked)).contains(new NamespaceSettings(0, 0, 500));
        assertThat(NamespaceJson.evictable(asked)).contains(Evictable.NO);
    }
}
