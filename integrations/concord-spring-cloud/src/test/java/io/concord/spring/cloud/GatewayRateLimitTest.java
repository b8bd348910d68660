package io.concord.spring.cloud;

import static io.concord.spring.cloud.Applications.GATEWAY;
import static org.assertj.core.api.Assertions.assertThat;

import io.concord.client.Concord;
import io.concord.client.Ttl;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.Principal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/** Runs the filter of {@code docs/shared/rate-limits.md} in two gateways. */
@ConcordTest
@Tag("boot-3")
@Tag("wide")
class GatewayRateLimitTest {
    @Component
    @Order(0)
    record RateLimit(Concord concord) implements GlobalFilter {
        @Override
        public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
            return exchange.getPrincipal()
                    .map(Principal::getName)
                    .defaultIfEmpty("")
                    .flatMap(user -> Mono.fromFuture(
                            concord.entries().incrementAsync("calls/" + user, 1, Ttl.window(Duration.ofMinutes(1)))))
                    .flatMap(count -> count <= 100
                            ? chain.filter(exchange)
                            : Mono.error(new ResponseStatusException(HttpStatus.TOO_MANY_REQUESTS)));
        }
    }

    /** Takes the user from a header, in place of a login. */
    static class Login implements WebFilter {
        @Override
        public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
            var name = exchange.getRequest().getHeaders().getFirst("User");
            return chain.filter(
                    name == null || name.isEmpty()
                            ? exchange
                            : exchange.mutate().principal(Mono.just(() -> name)).build());
        }
    }

    @Test
    void each_user_has_100_calls_a_minute_in_all_gateways_together(EmbeddedConcord store) throws Exception {
        try (var applications = new Applications(store);
                var shop = new PlainServer("127.0.0.1")) {
            var gateways = List.of(start(applications, shop), start(applications, shop));
            for (int call = 0; call < 100; call++) {
                assertThat(status(gateways.get(call % 2), "alice")).isEqualTo(200);
            }

            assertThat(status(gateways.get(0), "alice")).isEqualTo(429);
            assertThat(status(gateways.get(1), "alice")).isEqualTo(429);
            assertThat(shop.requests()).isEqualTo(100);
            assertThat(status(gateways.get(0), "bob")).isEqualTo(200);
            assertThat(status(gateways.get(0), "")).isEqualTo(200);

            store.advance(Duration.ofMinutes(1));
            assertThat(status(gateways.get(0), "alice")).isEqualTo(200);

            var outage = store.makeUnavailable();
            assertThat(status(gateways.get(0), "alice")).isEqualTo(500);
            outage.close();
        }
    }

    private static ConfigurableApplicationContext start(Applications applications, PlainServer shop) {
        var gateway = applications.prepare("gateway", Map.of("spring.cloud.discovery.enabled", false));
        gateway.addPrimarySources(List.of(RateLimit.class, Login.class));
        return applications.run(
                gateway,
                "--spring.main.web-application-type=reactive",
                "--concord.client.timeout-millis=2000",
                GATEWAY + "enabled=true",
                GATEWAY + "routes[0].id=shop",
                GATEWAY + "routes[0].uri=http://127.0.0.1:" + shop.port(),
                GATEWAY + "routes[0].predicates[0]=Path=/shop");
    }

    private static int status(ConfigurableApplicationContext gateway, String user) throws Exception {
        var request = HttpRequest.newBuilder(Applications.uri(gateway, "/shop")).header("User", user);
        return Applications.HTTP
                .send(request.build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }
}
