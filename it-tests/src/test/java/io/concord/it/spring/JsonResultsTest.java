package io.concord.it.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import io.concord.spring.ConcordCacheManager;
import java.math.BigDecimal;
import java.net.URI;
import java.util.Objects;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Jackson serializes a tree as text, and reads its decimals back as doubles. */
@ConcordTest
class JsonResultsTest {
    @Test
    void a_tree_is_cached_unless_it_would_lose_digits(EmbeddedConcord store) {
        var exact = JsonNodeFactory.instance.objectNode().put("item", "tea");
        var precise = JsonNodeFactory.instance.objectNode().put("price", new BigDecimal("0.12345678901234567890123"));
        var client = new Properties();
        client.setProperty("concord.client.serial-filter", "tools.jackson.**");
        client.setProperty("concord.client.timeout-millis", "60000");
        var manager =
                ConcordCacheManager.builder(URI.create(store.address()), client).build();
        try {
            var cache = Objects.requireNonNull(manager.getCache("offers"));

            cache.get("exact", () -> exact);
            cache.get("precise", () -> precise);

            assertThat(cache.get("exact", JsonNode.class)).isEqualTo(exact);
            assertThat(cache.get("precise")).isNull();
        } finally {
            manager.destroy();
        }
    }
}
