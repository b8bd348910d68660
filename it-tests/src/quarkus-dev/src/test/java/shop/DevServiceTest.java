package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;

@QuarkusTest
class DevServiceTest {
    @Inject
    Greetings greetings;

    @Inject
    SpringPrices spring;

    @Test
    void the_annotations_of_spring_cache_put_and_evict() {
        assertEquals(spring.of("tea"), spring.of("tea"));
        assertEquals(2, spring.put("tea"));
        assertEquals(2, spring.of("tea"));
        spring.drop("tea");
        assertEquals(3, spring.of("tea"));
    }

    @Test
    void a_test_caches_from_its_first_call() {
        var first = greetings.greeting();
        assertEquals(first, greetings.greeting());

        greetings.forget();

        var second = greetings.greeting();
        assertNotEquals(first, second);
        assertEquals(second, greetings.greeting());
    }
}
