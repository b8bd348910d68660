package shop;

import static javax.cache.expiry.Duration.ONE_HOUR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.time.Duration;
import javax.cache.Caching;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.expiry.CreatedExpiryPolicy;
import org.junit.jupiter.api.Test;

@ConcordTest
class VisitsTest {
    @Test
    void a_visit_is_forgotten_after_an_hour(EmbeddedConcord store) {
        var provider = Caching.getCachingProvider("io.concord.jcache.ConcordCachingProvider");
        var configuration = new MutableConfiguration<String, Integer>()
                .setExpiryPolicyFactory(CreatedExpiryPolicy.factoryOf(ONE_HOUR));
        try (var manager = provider.getCacheManager()) {
            var visits = manager.createCache("visits", configuration);
            visits.put("alice", 1);
            assertEquals(1, visits.get("alice"));

            store.advance(Duration.ofHours(1));

            assertNull(visits.get("alice"));
        }
    }
}
