package io.concord.it;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Two instances of an application follow their configuration and a feature flag, which an operator changes by commands. */
@OnEmbeddedHost
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("wide")
class ConfigurationIT {
    private final ShopOperator operator;
    private final OtherJvm one;
    private final OtherJvm other;

    ConfigurationIT(Host host) throws IOException {
        operator = new ShopOperator(host);
        operator.greet("hello");
        var copies = Clusters.emptied("configuration");
        one = ConfiguredApplication.start(host, copies);
        other = ConfiguredApplication.start(host, copies);
    }

    @AfterAll
    void stop() {
        one.close();
        other.close();
        operator.close();
    }

    @Test
    void both_instances_follow_a_property_of_microprofile_config_within_a_second() {
        operator.requireGreetingFollowed(List.of(() -> one.execute("greeting"), () -> other.execute("greeting")));
    }

    @Test
    void both_instances_follow_a_feature_flag_within_a_second() {
        operator.requireFlagFollowed(
                List.of(() -> one.execute(ShopOperator.FLAG), () -> other.execute(ShopOperator.FLAG)));
    }
}
