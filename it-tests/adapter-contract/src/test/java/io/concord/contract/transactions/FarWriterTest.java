package io.concord.contract.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.contract.transactions.Shop.Form;
import io.concord.contract.transactions.Shop.Manager;
import io.concord.embedded.EmbeddedConcord;
import io.concord.jcache.ConcordCachingProvider;
import io.concord.spring.comparison.overlap.FarLink;
import io.concord.spring.comparison.overlap.FarWriter;
import java.io.IOException;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import javax.cache.CacheManager;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An instance that is far from the leader lets its evictions travel while the database commits. */
class FarWriterTest {
    private static final int ID = 1;

    @ParameterizedTest
    @CsvSource({"SPRING, false", "SPRING, true", "QUARKUS, true", "CDI, true"})
    void a_transaction_needs_no_request_after_its_commit(Adapter adapter, boolean isNested) throws IOException {
        try (var store = EmbeddedConcord.start();
                var link = new FarLink(store.endpoint());
                var database = new Database();
                var far = caches(link.endpoint(), store);
                var near = caches(store.endpoint(), store);
                var writer = adapter.shop.apply(database, far);
                var reader = adapter.shop.apply(database, near)) {
            database.insert(ID);
            writer.changeCache(Form.EVICTS, ID, 0);
            FarWriter.learnDistance(far);
            assertThat(reader.price(ID)).isZero();
            Consumer<Runnable> around = isNested ? body -> writer.within(Manager.DATABASE, body) : Runnable::run;
            link.holdsRequests = () -> database.committed(ID) == 7;

            var changed = CompletableFuture.runAsync(() -> around.accept(() -> writer.change(Form.EVICTS, ID, 7)));

            try {
                assertThat(changed).succeedsWithin(Duration.ofSeconds(10));
                assertThat(reader.price(ID)).isEqualTo(7);
            } finally {
                link.holdsRequests = () -> false;
            }
        }
    }

    private static CacheManager caches(String endpoint, EmbeddedConcord store) {
        var settings = new Properties();
        settings.put("concord.client.preset", "local");
        settings.put("concord.client.endpoints", endpoint);
        settings.put("concord.client.token", store.token());
        settings.put("concord.client.timeout-millis", "60000");
        return new ConcordCachingProvider().getCacheManager(null, null, settings);
    }
}
