package io.concord.spring.cloud;

import static io.concord.spring.cloud.Applications.GATEWAY;
import static io.concord.spring.cloud.Applications.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.client.Concord;
import io.concord.client.Instance;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/** Tests Spring Cloud Gateway with its load balancer and its discovery locator, which creates a route for each service. */
@ConcordTest
@Tag("boot-3")
@Tag("wide")
class GatewayTest {
    @Test
    void routes_follow_the_services_after_a_start_without_the_cluster(EmbeddedConcord store, Concord concord)
            throws Exception {
        try (var applications = new Applications(store);
                var server = new PlainServer("127.0.0.1")) {
            for (var name : List.of("my shop", "a(b")) {
                concord.services().register(new Instance(name, "127.0.0.1", server.port()));
            }
            var shop = concord.services().register(new Instance("shop", "127.0.0.1", server.port()));
            var fault = store.makeUnavailable();
            var gateway = applications.startGateway(
                    GATEWAY + "discovery.locator.enabled=true",
                    "--concord.client.timeout-millis=500",
                    "--spring.cloud.loadbalancer.cache.ttl=1h");
            fault.close();
            awaitStatus(gateway, "/route/hello", 200);
            awaitStatus(gateway, "/shop/hello", 200);
            assertThat(status(gateway, "/late/hello")).isEqualTo(404);

            var late = concord.services().register(new Instance("late", "127.0.0.1", server.port()));

            awaitStatus(gateway, "/late/hello", 200);
            late.close();
            awaitStatus(gateway, "/late/hello", 404);
            fault = store.makeUnavailable();
            assertThat(status(gateway, "/shop/hello")).isEqualTo(200);
            fault.close();
            shop.close();
            awaitStatus(gateway, "/route/hello", 503);
        }
    }

    private static void awaitStatus(ConfigurableApplicationContext gateway, String path, int status) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(status(gateway, path)).as(path).isEqualTo(status));
    }

    private static int status(ConfigurableApplicationContext gateway, String path) throws Exception {
        return Applications.get(Applications.uri(gateway, path)).statusCode();
    }
}
