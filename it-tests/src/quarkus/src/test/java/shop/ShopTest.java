package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;

@QuarkusTest
class ShopTest {
    @Inject
    Shop shop;

    @Test
    void a_test_needs_no_cluster() {
        assertEquals("from the file", shop.greeting());
    }
}
