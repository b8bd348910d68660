package io.concord.spring.boot;

import static org.awaitility.Awaitility.await;

import io.concord.client.Concord;
import io.concord.embedded.EmbeddedConcord;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.autoconfigure.ConfigurationPropertiesRebinderAutoConfiguration;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** The entries below {@code config/shop/} in an embedded store, and applications that import them. */
final class ConfiguredShop implements AutoCloseable {
    static final String PREFIX = "config/shop/";
    /** As the value in a commit, it deletes the entry. */
    static final String DELETED = "(deleted)";

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final EmbeddedConcord store;
    private final Concord concord;
    private final AtomicInteger applied = new AtomicInteger();
    private int marks;

    @Configuration(proxyBeanMethods = false)
    @AutoConfigurationPackage
    @ImportAutoConfiguration({
        ConfigurationPropertiesRebinderAutoConfiguration.class,
        RefreshAutoConfiguration.class,
        ConcordConfigAutoConfiguration.class
    })
    static class Application {}

    ConfiguredShop(EmbeddedConcord store) {
        this.store = store;
        concord = store.client().timeout(TIMEOUT).connect();
    }

    /** Starts an application without beans of its own. */
    ConfigurableApplicationContext start(String... arguments) {
        return start(Application.class, arguments);
    }

    ConfigurableApplicationContext start(Class<?> beans, String... arguments) {
        var context = new SpringApplicationBuilder(beans, Application.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .logStartupInfo(false)
                .properties(
                        "concord.client.endpoints=" + store.address(),
                        "concord.client.timeout-millis=" + TIMEOUT.toMillis(),
                        "spring.config.import=concord:" + PREFIX)
                .run(Stream.of(arguments).map(argument -> "--" + argument).toArray(String[]::new));
        context.addApplicationListener((ApplicationListener<RefreshScopeRefreshedEvent>) event -> {
            if (event.getName().equals(RefreshScopeRefreshedEvent.DEFAULT_NAME)) {
                applied.set(context.getEnvironment().getProperty("mark", Integer.class, 0));
            }
        });
        return context;
    }

    void put(String name, String value) {
        commit(Map.of(name, value));
    }

    void commit(Map<String, String> entries) {
        var transaction = concord.transaction();
        for (var entry : entries.entrySet()) {
            var key = PREFIX + entry.getKey();
            transaction =
                    entry.getValue().equals(DELETED) ? transaction.delete(key) : transaction.put(key, entry.getValue());
        }
        transaction.commit();
    }

    /** Changes an entry, and waits for the running application. */
    void change(String name, String value) {
        change(Map.of(name, value));
    }

    void change(Map<String, String> entries) {
        commit(entries);
        awaitApplication();
    }

    /** Waits until the running application has dealt with all commits: it changes an entry that no bean uses. */
    void awaitApplication() {
        int mark = ++marks;
        put("mark", Integer.toString(mark));
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(5)).until(() -> applied.get() == mark);
    }

    @Override
    public void close() {
        concord.close();
    }
}
