package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.concord.client.Concord;
import io.concord.client.config.ConfigChange;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

@QuarkusTest
@TestProfile(EmbeddedTest.Embedded.class)
class EmbeddedTest {
    public static class Embedded implements QuarkusTestProfile {
        @Override
        public String getConfigProfile() {
            return "embedded";
        }
    }

    @Singleton
    static class FirstChange {
        final CompletableFuture<ConfigChange> seen = new CompletableFuture<>();

        void changed(@Observes ConfigChange change) {
            seen.complete(change);
        }
    }

    @Inject
    Shop shop;

    @Inject
    FirstChange firstChange;

    @Test
    void a_test_changes_the_entries_of_an_embedded_store() throws Exception {
        try (var concord = Concord.builder().endpoints("concord:mem:shop").connect()) {
            concord.entries().put("config/shop/greeting", "hello");
        }

        firstChange.seen.get(30, TimeUnit.SECONDS);

        assertEquals("hello", shop.greeting());
    }
}
