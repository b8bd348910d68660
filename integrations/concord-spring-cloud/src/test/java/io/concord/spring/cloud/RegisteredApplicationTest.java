package io.concord.spring.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;

/** Tests applications that register and find each other, without any code of their own. */
@ConcordTest
@Tag("boot-3")
class RegisteredApplicationTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final EmbeddedConcord store;
    private final Applications applications;
    private final ConfigurableApplicationContext shop;

    RegisteredApplicationTest(EmbeddedConcord store) {
        this.store = store;
        applications = new Applications(store);
        shop = start("shop", "--concord.discovery.address=localhost", "--concord.discovery.metadata.zone=a");
    }

    private ConfigurableApplicationContext start(String name, String... arguments) {
        return applications.start(name, arguments);
    }

    @AfterEach
    void close() {
        applications.close();
    }

    private static DiscoveryClient discovery(ConfigurableApplicationContext application) {
        return application.getBean(DiscoveryClient.class);
    }

    @Test
    void an_application_is_found_until_it_ends() {
        var prices = start("prices");
        var port = shop.getEnvironment().getProperty("local.server.port");

        await().atMost(TIMEOUT)
                .until(() -> discovery(prices).getInstances("shop").size() == 1);
        var found = discovery(prices).getInstances("shop").get(0);

        assertThat(found.getUri()).isEqualTo(URI.create("http://localhost:" + port));
        assertThat(found.getServiceId()).isEqualTo("shop");
        assertThat(found.getInstanceId()).isEqualTo("localhost:" + port);
        assertThat(found.getMetadata()).containsEntry("zone", "a");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(discovery(shop).getServices()).contains("prices", "shop"));
        prices.close();
        await().atMost(TIMEOUT)
                .until(() -> discovery(shop).getInstances("prices").isEmpty());
    }

    @Test
    void an_application_that_starts_without_the_cluster_registers_later() {
        var fault = store.makeUnavailable();
        var prices = start("prices", "--concord.client.timeout-millis=500");
        fault.close();

        await().atMost(TIMEOUT)
                .until(() -> discovery(shop).getInstances("prices").size() == 1);
        prices.close();
    }

    @Test
    void an_instance_can_be_taken_out_of_service() {
        var registry = shop.getBean(ConcordServiceRegistry.class);
        var registration = shop.getBean(Listing.class).getRegistration();
        assertThat(registry.<String>getStatus(registration)).isEqualTo("UP");

        registry.setStatus(registration, "OUT_OF_SERVICE");

        assertThat(registry.<String>getStatus(registration)).isEqualTo("OUT_OF_SERVICE");
        await().atMost(TIMEOUT).until(() -> discovery(shop).getInstances("shop").isEmpty());
        registry.setStatus(registration, "UP");
        await().atMost(TIMEOUT).until(() -> discovery(shop).getInstances("shop").size() == 1);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> registry.setStatus(registration, "SLEEPING"))
                .withMessageContaining("OUT_OF_SERVICE");
    }
}
