package io.concord.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.concord.client.Concord;
import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Configuration;

@Tag("wide")
class ClientCredentialsTest {
    @Configuration(proxyBeanMethods = false)
    static class Shop {}

    @Test
    void imported_configuration_is_read_with_a_token_of_the_provider() throws IOException {
        try (var store = EmbeddedConcord.builder().start();
                var admin = Concord.builder()
                        .endpoints(store.endpoint())
                        .token(store.token())
                        .connect()) {
            admin.entries().put("config/shop/greeting", "hello");
            var provider = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
            provider.createContext("/", exchange -> {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody()
                        .write(("{\"access_token\":\"" + store.token() + "\"}").getBytes(StandardCharsets.UTF_8));
                exchange.close();
            });
            provider.start();

            try (var context = new SpringApplicationBuilder(Shop.class)
                    .web(WebApplicationType.NONE)
                    .run(
                            "--spring.config.import=concord:config/shop/",
                            "--concord.client.endpoints=" + store.endpoint(),
                            "--concord.client.oauth.token-uri=http://127.0.0.1:"
                                    + provider.getAddress().getPort(),
                            "--concord.client.oauth.clientId=shop",
                            "--concord.client.oauth.client-secret=s3cret")) {
                assertThat(context.getEnvironment().getProperty("greeting")).isEqualTo("hello");
            } finally {
                provider.stop(0);
            }
        }
    }
}
