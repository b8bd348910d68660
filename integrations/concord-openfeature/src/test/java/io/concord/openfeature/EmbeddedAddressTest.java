package io.concord.openfeature;

import static org.awaitility.Awaitility.await;

import dev.openfeature.sdk.OpenFeatureAPI;
import io.concord.client.Concord;
import io.concord.embedded.EmbeddedConcord;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The address of a store in this JVM is enough: the application needs no token and starts no server. */
class EmbeddedAddressTest {
    private static final String ADDRESS = "concord:mem:flags";

    private final OpenFeatureAPI api = OpenFeatureAPI.getInstance();

    @AfterEach
    void close() {
        api.shutdown();
        EmbeddedConcord.at(ADDRESS).close();
    }

    @Test
    void an_evaluation_uses_a_flag_of_the_store_at_the_address() {
        api.setProviderAndWait(
                new ConcordProvider(Concord.builder().endpoints(ADDRESS), ConcordProvider.PREFIX, Optional.empty()));

        try (var concord = Concord.builder().endpoints(ADDRESS).connect()) {
            concord.entries().put("flags/dashboard", "{\"variants\": {\"on\": true}, \"defaultVariant\": \"on\"}");
        }

        await().atMost(Duration.ofSeconds(20)).until(() -> api.getClient().getBooleanValue("dashboard", false));
    }
}
