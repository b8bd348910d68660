package io.concord.jcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.core.model.Key;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.lang.runtime.ObjectMethods;
import java.math.BigDecimal;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.cache.Caching;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application that starts and stops in a running JVM, as in an application server, leaves nothing behind. */
@ConcordTest
@Tag("wide")
class RedeployTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final EmbeddedConcord store;
    /** The ids of the threads, because a reference to a thread that ends slowly would keep its application in memory. */
    private final Set<Long> before = threads();

    RedeployTest(EmbeddedConcord store) {
        this.store = store;
    }

    @ParameterizedTest
    @ValueSource(strings = {"caches", "provider", "loader"})
    void an_application_with_its_own_client_leaves_nothing_behind(String closing) throws Exception {
        var gone = cameAndWent(ClassLoader.getPlatformClassLoader(), closing, all());

        assertIsGone(gone);
    }

    @ParameterizedTest
    @ValueSource(strings = {"caches", "provider", "loader"})
    void an_application_that_uses_the_servers_client_leaves_nothing_behind(String closing) throws Exception {
        try (var server = new URLClassLoader(client(), ClassLoader.getPlatformClassLoader())) {
            var gone = cameAndWent(server, closing, application());

            assertIsGone(gone);
            assertThat(server.loadClass(Caching.class.getName())).isNotNull();
        }
    }

    /** The classes may no longer be available when a thread would log why it ends. */
    @Test
    void a_watch_that_is_closed_ends_without_loading_more_classes() throws Exception {
        try (var loader = new Application(all())) {
            begun(loader, "provider").run();

            await().atMost(TIMEOUT).untilAsserted(() -> assertThat(threads()).isSubsetOf(before));
            assertThat(loader.threadByClass).containsKey("io.concord.transport.WatchStream");
            // On a busy machine, the close can also break off a request. That needs the class on another thread.
            assertThat(loader.threadByClass.getOrDefault("io.concord.transport.Reasons", ""))
                    .doesNotContain("-watch-", "-reader-");
        }
    }

    @Test
    void this_test_detects_an_application_that_is_not_closed() throws Exception {
        try (var kept = new URLClassLoader(all(), ClassLoader.getPlatformClassLoader())) {
            var closing = begun(kept, "provider");

            assertThat(threads()).isNotEqualTo(before);
            assertThat(beans()).isNotEmpty();

            closing.run();
        }
    }

    private static final class Application extends URLClassLoader {
        final Map<String, String> threadByClass = new ConcurrentHashMap<>();

        Application(URL[] classes) {
            super(classes, ClassLoader.getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            threadByClass.put(name, Thread.currentThread().getName());
            return super.findClass(name);
        }
    }

    /** A separate method, so that no variable of the test refers to the application. */
    private WeakReference<ClassLoader> cameAndWent(ClassLoader parent, String closing, URL[] classes) throws Exception {
        var loader = new URLClassLoader(classes, parent);
        begun(loader, closing).run();
        loader.close();
        return new WeakReference<>(loader);
    }

    @SuppressWarnings("unchecked")
    private Runnable begun(ClassLoader loader, String closing) throws Exception {
        var thread = Thread.currentThread();
        var ours = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            var application =
                    (Function<Map<String, String>, Runnable>) loader.loadClass(RedeployedApplication.class.getName())
                            .getConstructor()
                            .newInstance();
            return inContext(
                    loader,
                    application.apply(Map.of("cluster", store.endpoint(), "token", store.token(), "closing", closing)));
        } finally {
            thread.setContextClassLoader(ours);
        }
    }

    private static Runnable inContext(ClassLoader loader, Runnable closing) {
        return () -> {
            var thread = Thread.currentThread();
            var ours = thread.getContextClassLoader();
            thread.setContextClassLoader(loader);
            try {
                closing.run();
            } finally {
                thread.setContextClassLoader(ours);
            }
        };
    }

    private void assertIsGone(WeakReference<ClassLoader> gone) throws Exception {
        assertThat(beans()).isEmpty();
        await().atMost(TIMEOUT).untilAsserted(() -> {
            System.gc();
            assertThat(threads()).isSubsetOf(before);
        });
        await().atMost(TIMEOUT).untilAsserted(() -> {
            haveTheJdkForget();
            System.gc();
            assertThat(gone.get()).isNull();
        });
    }

    /**
     * Makes the JDK replace the classes that it holds on to: the last one that it serialized, since Java 19 the last one that it
     * deserialized, and that of the last record component that it compared (JDK-8078641, in Java 17). This is not a leak of the
     * client and does not grow.
     */
    private static void haveTheJdkForget() throws Exception {
        ObjectStreamClass.lookup(Duration.class);
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(BigDecimal.TEN);
        }
        try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            in.readObject();
        }
        var lookup = MethodHandles.lookup();
        var getter = lookup.findGetter(Other.class, "component", Duration.class);
        for (var method : List.of("equals", "hashCode", "toString")) {
            try {
                ObjectMethods.bootstrap(lookup, method, MethodHandle.class, Other.class, "component", getter);
            } catch (Throwable e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** A record that takes the place of the application's in the JDK's memory. */
    private record Other(Duration component) {}

    private static Set<ObjectName> beans() throws Exception {
        return ManagementFactory.getPlatformMBeanServer().queryNames(new ObjectName("javax.cache:*"), null);
    }

    private static Set<Long> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("concord-")
                        || thread.getName().startsWith("HttpClient-")
                        || thread.getName().startsWith("CompletableFutureDelay"))
                .filter(thread -> !isOfStore(thread))
                .map(Thread::getId)
                .collect(Collectors.toSet());
    }

    private static boolean isOfStore(Thread thread) {
        var loader = thread.getContextClassLoader();
        return thread.getName().startsWith("concord-embedded")
                || (loader != null && loader.getClass().getPackage() == EmbeddedConcord.class.getPackage());
    }

    private static URL[] all() {
        return Stream.of(client(), application()).flatMap(Stream::of).toArray(URL[]::new);
    }

    private static URL[] client() {
        return new URL[] {location(Caching.class), location(Key.class), location(ConcordCachingProvider.class)};
    }

    private static URL[] application() {
        return new URL[] {location(RedeployedApplication.class)};
    }

    private static URL location(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}
