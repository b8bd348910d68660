package io.concord.it;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.concord.client.Concord;
import io.concord.client.Entry;
import io.concord.client.UnavailableException;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import io.concord.jcache.ConcordCachingProvider;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.cache.configuration.MutableConfiguration;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The tests of a user, for {@link ClusterVariablesTest}. Each line of input names the nested class to run. */
final class UserSuite {
    static final String ADDRESS = "concord:mem:shop";

    /** The input that uses a client without JUnit. */
    static final String NO_TEST = "no test";

    private static final String GREETING = "config/shop/greeting";

    /** Its thread starts before the tests, like that of a pool that an earlier test has used. */
    private static final ExecutorService POOL = Executors.newSingleThreadExecutor();

    private UserSuite() {}

    public static void main(String[] arguments) throws IOException {
        POOL.execute(() -> {});
        OtherJvm.answer(line -> line.equals(NO_TEST) ? readWithoutTest() : run(line));
        POOL.shutdown();
    }

    private static String readWithoutTest() {
        try (var concord = Concord.builder().timeout(Duration.ofSeconds(2)).connect()) {
            return concord.entries().get(GREETING).toString();
        } catch (UnavailableException e) {
            return "unavailable";
        }
    }

    private static String run(String name) {
        var listener = new SummaryGeneratingListener();
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(UserSuite.class.getName() + "$" + name))
                .build();
        LauncherFactory.create().execute(request, listener);
        var summary = listener.getSummary();
        return summary.getTestsSucceededCount() + " passed"
                + summary.getFailures().stream()
                        .map(failure ->
                                "; " + failure.getTestIdentifier().getDisplayName() + ": " + failure.getException())
                        .collect(joining())
                        .replace('\n', ' ');
    }

    private static void connectAndAssertGreeting() {
        try (var concord = Concord.connect()) {
            assertThat(concord.entries().get(GREETING)).map(Entry::value).contains("hello");
        }
    }

    abstract static class Clients {
        @Test
        void java_client() {
            connectAndAssertGreeting();
        }

        @Test
        void java_client_on_an_older_thread() {
            CompletableFuture.runAsync(UserSuite::connectAndAssertGreeting, POOL)
                    .join();
        }

        @Test
        void jcache() {
            try (var provider = new ConcordCachingProvider()) {
                var visits = provider.getCacheManager().createCache("visits", new MutableConfiguration<>());
                visits.put("alice", 1);

                assertThat(visits.get("alice")).isEqualTo(1);
            }
        }

        @Test
        void microprofile_config() {
            assertThat(ConfigProvider.getConfig().getValue("greeting", String.class))
                    .isEqualTo("hello");
        }
    }

    @ConcordTest(entries = GREETING + "=hello")
    static class WithAnnotation extends Clients {}

    static class WithAddress extends Clients {
        @BeforeAll
        static void fill() {
            EmbeddedConcord.at(ADDRESS).connect().entries().put(GREETING, "hello");
        }
    }
}
