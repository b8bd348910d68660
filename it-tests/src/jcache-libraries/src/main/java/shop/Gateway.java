package shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import org.springframework.cache.Cache;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.filter.factory.cache.GlobalLocalResponseCacheGatewayFilter;
import org.springframework.cloud.gateway.filter.factory.cache.LocalResponseCacheProperties.RequestOptions;
import org.springframework.cloud.gateway.filter.factory.cache.ResponseCacheManagerFactory;
import org.springframework.cloud.gateway.filter.factory.cache.keygenerator.CacheKeyGenerator;
import org.springframework.http.HttpStatus;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Sends a request through Spring Cloud Gateway's filter that caches responses. */
final class Gateway implements Library {
    private final Cache cache = SpringCaches.open("roles");
    private final GlobalFilter filter = new GlobalLocalResponseCacheGatewayFilter(
            new ResponseCacheManagerFactory(new CacheKeyGenerator()), cache, Duration.ofMinutes(10), new RequestOptions());

    @Override
    public String read() {
        var exchange = MockServerWebExchange.from(MockServerHttpRequest.get("/roles/alice"));
        filter.filter(exchange, Gateway::answer).block();
        return exchange.getResponse().getBodyAsString().block();
    }

    /** The answer of a service arrives on another thread than the request. */
    private static Mono<Void> answer(ServerWebExchange exchange) {
        var response = exchange.getResponse();
        response.setStatusCode(HttpStatus.OK);
        return response.writeWith(Mono.fromSupplier(Database::load)
                .subscribeOn(Schedulers.boundedElastic())
                .map(row -> response.bufferFactory().wrap(row.getBytes(UTF_8))));
    }

    /** The gateway has no eviction, so the application clears the cache. */
    @Override
    public void evict() {
        cache.invalidate();
    }
}
