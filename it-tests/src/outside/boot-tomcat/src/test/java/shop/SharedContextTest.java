package shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.client.Concord;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.time.Duration;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cache.CacheManager;

/** Has the same configuration as {@link ShopTest}, so one of the two gets the cached context of the other. */
@ConcordTest(entries = "config/shop/greeting=hello")
@SpringBootTest
class SharedContextTest {
    private final Concord application;
    private final EmbeddedConcord store;

    @Autowired
    SharedContextTest(Concord application, EmbeddedConcord store) {
        this.application = application;
        this.store = store;
    }

    @RepeatedTest(2)
    void each_test_begins_with_the_loaded_entries(@Autowired CacheManager caches, Concord own) {
        assertThat(caches.getCache("offers").putIfAbsent("bob", "none")).isNull();
        assertThat(application.entries().delete("config/shop/greeting")).isTrue();

        assertThat(own.entries().get("config/shop/greeting")).isEmpty();
    }

    @Nested
    class TheClientOfTheApplication {
        @Test
        void can_be_cut_off() {
            var lock = application.locks().acquire("nightly", Duration.ZERO);

            store.cutOff(application);
            store.advance(Duration.ofMinutes(1));

            assertThat(lock.lost()).isDone();
        }
    }
}
