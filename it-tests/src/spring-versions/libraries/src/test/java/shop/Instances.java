package shop;

import io.concord.embedded.EmbeddedConcord;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** Instances of an application that share one store. */
final class Instances implements AutoCloseable {
    private final EmbeddedConcord store = EmbeddedConcord.start();
    private final List<ConfigurableApplicationContext> contexts = new ArrayList<>();

    ConfigurableApplicationContext start(Class<?> application, String... settings) {
        var context = new SpringApplicationBuilder(application)
                .web(WebApplicationType.NONE)
                .properties(
                        "concord.client.endpoints=" + store.address(),
                        "concord.client.timeout-millis=60000",
                        "spring.cloud.inetutils.default-hostname=localhost",
                        "spring.cloud.compatibility-verifier.enabled=false")
                .properties(settings)
                .run();
        contexts.add(context);
        return context;
    }

    @Override
    public void close() {
        contexts.forEach(ConfigurableApplicationContext::close);
        store.close();
    }
}
