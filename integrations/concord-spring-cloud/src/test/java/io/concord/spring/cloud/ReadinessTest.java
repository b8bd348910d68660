package io.concord.spring.cloud;

import static io.concord.spring.cloud.Applications.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.boot.availability.ReadinessState.ACCEPTING_TRAFFIC;
import static org.springframework.boot.availability.ReadinessState.REFUSING_TRAFFIC;

import io.concord.client.Concord;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.cloud.client.discovery.event.InstancePreRegisteredEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.AbstractAutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.RegistrationLifecycle;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.web.client.RestClient;

/** Tests when an application is listed: by its readiness, by the choice of an operator, and while it stops. */
@ConcordTest
@Tag("boot-3")
class ReadinessTest {
    private static final Map<String, Object> NO_DELAY = Map.of("concord.discovery.shutdown-delay-millis", 0);

    private final Applications applications;
    private final Concord concord;

    ReadinessTest(EmbeddedConcord store, Concord concord) {
        this.applications = new Applications(store);
        this.concord = concord;
    }

    @AfterEach
    void close() {
        applications.close();
    }

    /** Asks the store, not a copy in memory. */
    private boolean isListed() {
        return concord.entries().list("services/shop/").iterator().hasNext();
    }

    private static String status(ConfigurableApplicationContext application) {
        return application.getBean(OwnServiceRegistry.class).getStatus(application.getBean(Registration.class));
    }

    @Test
    void an_application_is_listed_exactly_while_it_accepts_traffic() {
        var application = applications.prepare("shop", NO_DELAY);
        var seen = new ArrayList<String>();
        application.addListeners(event -> {
            if (event instanceof ApplicationReadyEvent ready) {
                seen.add("after the runners: " + status(ready.getApplicationContext()));
            } else if (event instanceof InstancePreRegisteredEvent before) {
                ((OwnRegistration) before.getRegistration()).getMetadata().put("version", "7");
            } else if (event instanceof InstanceRegisteredEvent) {
                seen.add("registered");
            }
        });

        var shop = applications.run(application);

        await().atMost(TIMEOUT).until(this::isListed);
        assertThat(concord.services().instances("shop").get(0).metadata()).isEqualTo(Map.of("version", "7"));
        for (int i = 0; i < 20; i++) {
            AvailabilityChangeEvent.publish(shop, REFUSING_TRAFFIC);
            assertThat(isListed()).isFalse();
            AvailabilityChangeEvent.publish(shop, ACCEPTING_TRAFFIC);
        }
        await().atMost(TIMEOUT).until(this::isListed);
        assertThat(seen).containsExactly("after the runners: OUT_OF_SERVICE", "registered");
        shop.stop();
        assertThat(isListed()).isFalse();
        shop.start();
        await().atMost(TIMEOUT).until(this::isListed);
    }

    @Test
    void an_application_that_refuses_traffic_to_warm_up_is_listed_afterwards() {
        var application = applications.prepare("shop", NO_DELAY);
        var isCold = new AtomicBoolean(true);
        application.addListeners(event -> {
            if (event instanceof ApplicationReadyEvent ready) {
                var context = ready.getApplicationContext();
                context.addApplicationListener(next -> {
                    if (next instanceof AvailabilityChangeEvent && isCold.getAndSet(false)) {
                        AvailabilityChangeEvent.publish(context, REFUSING_TRAFFIC);
                    }
                });
            }
        });

        var shop = applications.run(application, "--spring.main.lazy-initialization=true");

        assertThat(status(shop)).isEqualTo("OUT_OF_SERVICE");
        AvailabilityChangeEvent.publish(shop, ACCEPTING_TRAFFIC);
        await().atMost(TIMEOUT).until(this::isListed);
    }

    @Test
    void a_stopping_application_leaves_before_any_other_part_of_it_stops() {
        var shop = applications.start("shop", "--concord.discovery.shutdown-delay-millis=300");
        var hello = Applications.uri(shop, "/hello");
        await().atMost(TIMEOUT).until(this::isListed);
        var seen = new CompletableFuture<String>();
        long begin = System.nanoTime();
        shop.addApplicationListener(event -> {
            if (event instanceof ContextClosedEvent) {
                var waited = System.nanoTime() - begin >= Duration.ofMillis(300).toNanos();
                var status = RestClient.create()
                        .get()
                        .uri(hello)
                        .retrieve()
                        .toBodilessEntity()
                        .getStatusCode();
                seen.complete("waited " + waited + ", listed " + isListed() + ", status " + status.value());
            }
        });

        shop.close();

        assertThat(seen).isCompletedWithValue("waited true, listed false, status 200");
    }

    @Test
    void an_operator_takes_an_instance_out_of_service_and_back() throws Exception {
        var shop = applications.start(
                "shop",
                "--management.server.port=0",
                "--management.server.address=127.0.0.1",
                "--management.endpoints.web.exposure.include=serviceregistry");
        await().atMost(TIMEOUT).until(this::isListed);
        var instance = concord.services().instances("shop").get(0);
        assertThat(instance.port()).isEqualTo(Applications.port(shop));
        var endpoint = URI.create(
                "http://127.0.0.1:" + instance.metadata().get("management.port") + "/actuator/serviceregistry");
        assertThat(Applications.get(endpoint).body()).contains("UP");

        assertThat(post(endpoint, "OUT_OF_SERVICE")).isEqualTo(200);

        assertThat(isListed()).isFalse();
        AvailabilityChangeEvent.publish(shop, REFUSING_TRAFFIC);
        AvailabilityChangeEvent.publish(shop, ACCEPTING_TRAFFIC);
        assertThat(post(endpoint, "SLEEPING")).isEqualTo(400);
        assertThat(Applications.get(endpoint).body()).contains("OUT_OF_SERVICE");
        AvailabilityChangeEvent.publish(shop, REFUSING_TRAFFIC);
        assertThat(post(endpoint, "up")).isEqualTo(200);
        assertThat(Applications.get(endpoint).body()).contains("OUT_OF_SERVICE");
        AvailabilityChangeEvent.publish(shop, ACCEPTING_TRAFFIC);
        await().atMost(TIMEOUT).until(this::isListed);
    }

    record Maintenance(AbstractAutoServiceRegistration<ConcordRegistration> registration) {}

    private record Steps(List<String> seen) implements RegistrationLifecycle<ConcordRegistration> {
        @Override
        public void postProcessBeforeStartRegister(ConcordRegistration registration) {
            seen.add("before start");
        }

        @Override
        public void postProcessAfterStartRegister(ConcordRegistration registration) {
            seen.add("after start");
        }

        @Override
        public void postProcessBeforeStopRegister(ConcordRegistration registration) {
            seen.add("before stop");
        }

        @Override
        public void postProcessAfterStopRegister(ConcordRegistration registration) {
            seen.add("after stop");
        }
    }

    @Test
    @Tag("boot-4")
    void an_application_stops_and_starts_its_registration_by_the_base_class_of_spring_cloud() {
        var shop = applications.start("shop");
        var registration = shop.getBeanFactory().createBean(Maintenance.class).registration();
        var seen = new ArrayList<String>();
        registration.addRegistrationLifecycle(new Steps(seen));
        shop.addApplicationListener(event -> {
            if (event instanceof InstanceRegisteredEvent) {
                seen.add("event");
            }
        });
        await().atMost(TIMEOUT).until(this::isListed);

        registration.stop();
        AvailabilityChangeEvent.publish(shop, ACCEPTING_TRAFFIC);

        assertThat(isListed()).isFalse();
        assertThat(registration.isRunning()).isFalse();
        registration.start();
        await().atMost(TIMEOUT).until(this::isListed);
        assertThat(seen).containsExactly("before stop", "after stop", "before start", "after start", "event");
        assertThat(shop.getBean(AutoServiceRegistration.class)).isSameAs(registration);
    }

    private static int post(URI endpoint, String status) throws Exception {
        var request = HttpRequest.newBuilder(endpoint)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"status\":\"" + status + "\"}"))
                .build();
        return Applications.HTTP
                .send(request, HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }
}
