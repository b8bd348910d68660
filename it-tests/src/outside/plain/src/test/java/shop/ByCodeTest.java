package shop;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.concord.embedded.EmbeddedConcord;
import org.junit.jupiter.api.Test;

class ByCodeTest {
    @Test
    void starts_without_the_annotation() {
        try (var store = EmbeddedConcord.start()) {
            store.connect().entries().put("greeting", "hello");

            assertTrue(store.connect().entries().get("greeting").isPresent());
        }
    }
}
