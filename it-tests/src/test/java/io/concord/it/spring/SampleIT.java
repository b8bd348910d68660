package io.concord.it.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.it.Host;
import io.concord.it.OnEmbeddedHost;
import io.concord.it.ShopOperator;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests two instances of the manual's sample application on one store. */
@OnEmbeddedHost
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("wide")
class SampleIT {
    private final Instance one;
    private final Instance other;
    private final Host host;

    SampleIT(Host host) throws IOException {
        this.host = host;
        one = Instance.start(host);
        other = Instance.start(host);
    }

    /** A start can take longer than the tests wait for a hit. */
    @BeforeAll
    void awaitStart() throws Exception {
        one.get("/greeting");
        other.get("/greeting");
    }

    @AfterAll
    void stop() {
        one.close();
        other.close();
    }

    @Test
    void each_instance_caches_its_own_price() throws Exception {
        assertThat(cached(one, "/prices/7")).startsWith("7.99").endsWith(" process " + one.pid());
        assertThat(cached(other, "/prices/7")).startsWith("7.99").endsWith(" process " + other.pid());
    }

    @Test
    void an_eviction_by_one_instance_applies_to_the_other_one() throws Exception {
        var before = cached(other, "/prices/8");

        one.delete("/catalogue");

        assertThat(other.get("/prices/8")).startsWith("8.99").isNotEqualTo(before);
    }

    /** Waits for a hit, because an instance may not keep its first loads. */
    private static String cached(Instance instance, String path) throws Exception {
        await().until(() -> instance.get(path).equals(instance.get(path)));
        return instance.get(path);
    }

    @Test
    void both_instances_follow_a_change_of_their_configuration_within_a_second() throws Exception {
        assertThat(one.get("/greeting")).isEqualTo("hello");
        try (var operator = new ShopOperator(host)) {
            operator.requireGreetingFollowed(List.of(() -> one.get("/greeting"), () -> other.get("/greeting")));
        }
    }
}
