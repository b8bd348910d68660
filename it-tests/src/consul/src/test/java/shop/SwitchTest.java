package shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** The behaviour that both stores must show. Both have the route {@code /v1/kv}. */
class SwitchTest {
    @SpringBootApplication
    static class Shop {
        @Bean
        @RefreshScope
        Supplier<String> database(@Value("${database.url:none}") String url) {
            return () -> url;
        }
    }

    @Test
    void an_entry_overrides_the_shared_one_until_it_is_deleted() throws Exception {
        entry("PUT", "config/application/database/url", "shared");
        entry("PUT", "config/cart/database/url", "first");
        // Spring Cloud Consul misses the deletion of the last entry below a prefix.
        entry("PUT", "config/cart/greeting", "hello");
        try (var cart = start("cart")) {
            var database = cart.getBean("database", Supplier.class);
            assertThat(database.get()).isEqualTo("first");

            entry("PUT", "config/cart/database/url", "second");
            until(() -> database.get().equals("second"));

            entry("DELETE", "config/cart/database/url", "");
            until(() -> database.get().equals("shared"));
        }
    }

    @Test
    void the_entry_data_is_a_file() throws Exception {
        entry("PUT", "config/mail/data", "database:\n  url: of-file\nhosts:\n  - a\n  - b\n");

        try (var mail = start("mail", "--spring.cloud.consul.config.format=yaml")) {
            assertThat(mail.getEnvironment().resolvePlaceholders("${database.url} ${hosts[1]}"))
                    .isEqualTo("of-file b");
        }
    }

    @Test
    void an_instance_is_found_unless_it_is_out_of_service_or_has_stopped() throws Exception {
        try (var caller = start("caller")) {
            var discovery = caller.getBean(DiscoveryClient.class);
            try (var shop = start("shop")) {
                until(() -> discovery.getInstances("shop").size() == 1);
                var instance = discovery.getInstances("shop").get(0);
                assertThat(instance.getUri())
                        .hasToString(shop.getEnvironment().resolvePlaceholders("http://127.0.0.1:${local.server.port}"));
                assertThat(instance.getMetadata()).containsEntry("zone", "east");
                assertThat(discovery.getServices()).contains("shop");

                setStatus(instance.getUri(), "OUT_OF_SERVICE");
                until(() -> discovery.getInstances("shop").isEmpty());

                setStatus(instance.getUri(), "UP");
                until(() -> discovery.getInstances("shop").size() == 1);
            }
            until(() -> discovery.getInstances("shop").isEmpty());
        }
    }

    private static ConfigurableApplicationContext start(String name, String... more) {
        var arguments = new ArrayList<>(List.of(more));
        arguments.add("--spring.application.name=" + name);
        return SpringApplication.run(Shop.class, arguments.toArray(String[]::new));
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(60)).until(condition);
    }

    private static void entry(String method, String key, String value) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + System.getProperty("store.port") + "/v1/kv/" + key))
                .header("Authorization", "Bearer " + System.getProperty("store.token"));
        send(request.method(method, HttpRequest.BodyPublishers.ofString(value)));
    }

    private static void setStatus(URI instance, String status) throws Exception {
        send(HttpRequest.newBuilder(instance.resolve("/actuator/serviceregistry"))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"status\":\"" + status + "\"}")));
    }

    private static void send(HttpRequest.Builder request) throws Exception {
        var response = HttpClient.newHttpClient()
                .send(request.version(HttpClient.Version.HTTP_1_1).build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
    }
}
