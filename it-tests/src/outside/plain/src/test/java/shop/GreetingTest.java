package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.concord.client.Concord;
import io.concord.embedded.ConcordTest;
import org.junit.jupiter.api.Test;

@ConcordTest
class GreetingTest {
    @Test
    void stores_a_greeting(Concord concord) {
        concord.entries().put("greeting", "hello");

        assertEquals("hello", concord.entries().get("greeting").orElseThrow().value());
    }
}
