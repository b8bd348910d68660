package io.concord.spring.cloud;

import static io.concord.spring.cloud.Applications.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.loadbalancer.LoadBalancerInterceptor;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancedExchangeFilterFunction;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;

/** Replaces all instances of a service while callers of each kind use it. Discovery and the load balancer have their defaults. */
@Tag("long")
@ConcordTest
class RollingRestartTest {
    private static final String HELLO = "http://shop/hello";
    private static final int THREADS_PER_CALLER = 2;

    private final Queue<String> failures = new ConcurrentLinkedQueue<>();

    /** The name of each caller with each port that has answered it. */
    private final Set<String> answers = ConcurrentHashMap.newKeySet();

    private volatile boolean ended;

    @Test
    void a_rolling_restart_under_load_loses_no_request(EmbeddedConcord store) throws Exception {
        try (var applications = new Applications(store)) {
            var old = List.of(startShop(applications), startShop(applications));
            var callers = callers(applications);
            var load = Executors.newCachedThreadPool();
            try {
                for (int i = 0; i < THREADS_PER_CALLER; i++) {
                    callers.forEach((name, call) -> load.execute(() -> repeat(name, call)));
                }
                old.forEach(shop -> awaitCalls(callers.keySet(), shop));

                for (var shop : old) {
                    shop.close();
                    awaitCalls(callers.keySet(), startShop(applications));
                }
            } finally {
                ended = true;
                load.shutdown();
                assertThat(load.awaitTermination(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                        .isTrue();
            }
        }

        assertThat(failures.stream().distinct()).isEmpty();
    }

    private static ConfigurableApplicationContext startShop(Applications applications) {
        return applications.run(applications.prepare("shop", Map.of()));
    }

    private static Map<String, Callable<?>> callers(Applications applications) {
        var gateway = applications.startGateway();
        var route = Applications.uri(gateway, "/route/hello");
        var webClient = WebClient.builder()
                .filter(gateway.getBean("loadBalancerExchangeFilterFunction", LoadBalancedExchangeFilterFunction.class))
                .build();
        // As in an application without WebClient, the load balancer of this one asks the blocking discovery client.
        var blocking = applications.start(
                "batch", "--spring.main.web-application-type=none", "--spring.cloud.discovery.reactive.enabled=false");
        var restClient = RestClient.builder()
                .requestFactory(new SimpleClientHttpRequestFactory())
                .requestInterceptor(blocking.getBean(LoadBalancerInterceptor.class))
                .build();
        var plain = RestClient.create();
        // POST, because HTTP clients silently retry a GET.
        return Map.of(
                "Gateway", () -> plain.post().uri(route).retrieve().body(String.class),
                "WebClient",
                        () -> webClient
                                .post()
                                .uri(HELLO)
                                .retrieve()
                                .bodyToMono(String.class)
                                .block(TIMEOUT),
                "RestClient", () -> restClient.post().uri(HELLO).retrieve().body(String.class));
    }

    private void repeat(String caller, Callable<?> call) {
        while (!ended) {
            try {
                answers.add(caller + " " + call.call());
            } catch (Exception e) {
                failures.add(caller + ": " + e.getMessage());
            }
        }
    }

    private void awaitCalls(Set<String> callers, ConfigurableApplicationContext shop) {
        int port = Applications.port(shop);
        await().atMost(TIMEOUT)
                .until(() ->
                        !failures.isEmpty() || callers.stream().allMatch(name -> answers.contains(name + " " + port)));
    }
}
