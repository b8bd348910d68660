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
