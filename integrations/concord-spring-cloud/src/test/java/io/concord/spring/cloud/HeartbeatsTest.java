package io.concord.spring.cloud;

import static io.concord.spring.cloud.Applications.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.concord.client.Concord;
import io.concord.client.Instance;
import io.concord.client.RefusedException;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.boot.json.BasicJsonParser;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;

@ConcordTest
class HeartbeatsTest {
    @Test
    void a_listener_sees_each_change_even_if_it_fails_and_the_cluster_was_away(EmbeddedConcord store, Concord shop) {
        try (var concord = store.client().timeout(Duration.ofMillis(500)).connect()) {
            var discovery = new ConcordDiscoveryClient(concord);
            var values = new CopyOnWriteArrayList<Object>();
            var seen = new AtomicInteger(-1);
            var heartbeats = new Heartbeats(concord, event -> {
                values.add(((HeartbeatEvent) event).getValue());
                seen.set(discovery.getInstances("shop").size());
                throw new IllegalStateException("a defect of the application");
            });
            var fault = store.cutOff(concord);
            heartbeats.start();
            assertThat(concord.services().namesAsync()).failsWithin(TIMEOUT);
            fault.close();
            await().atMost(TIMEOUT).until(() -> seen.get() == 0);

            var first = shop.services().register(new Instance("shop", "127.0.0.1", 1));
            await().atMost(TIMEOUT).until(() -> seen.get() == 1);
            shop.services().register(new Instance("shop", "127.0.0.1", 2));
            await().atMost(TIMEOUT).until(() -> seen.get() == 2);
            first.close();
            await().atMost(TIMEOUT).until(() -> seen.get() == 1);

            heartbeats.stop();
            assertThat(values).doesNotHaveDuplicates();
        }
    }

    @Test
    void an_application_that_may_see_one_service_gets_its_events(EmbeddedConcord store, Concord shop) throws Exception {
        try (var concord = Concord.builder()
                .endpoints(store.endpoint())
                .token(tokenForShop(store))
                .connect()) {
            var seen = new AtomicInteger();
            var heartbeats = new Heartbeats(
                    concord,
                    event -> seen.set(concord.services().instances("shop").size()));
            heartbeats.start();
            assertThatExceptionOfType(RefusedException.class).isThrownBy(concord.services()::names);
            assertThat(concord.services().instances("shop")).isEmpty();

            shop.services().register(new Instance("shop", "127.0.0.1", 1));

            await().atMost(TIMEOUT).until(() -> seen.get() == 1);
            heartbeats.stop();
        }
    }

    private static String tokenForShop(EmbeddedConcord store) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(store.endpoint() + "/v1/tokens"))
                .header("Authorization", "Bearer " + store.token())
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("""
                        {"name":"prices","lifetime":"1h",
                         "grants":[{"namespace":"default","key":"services/shop/**","verbs":["read","watch"]}]}"""))
                .build();
        var answer = Applications.HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
        return String.valueOf(new BasicJsonParser().parseMap(answer.body()).get("token"));
    }
}
