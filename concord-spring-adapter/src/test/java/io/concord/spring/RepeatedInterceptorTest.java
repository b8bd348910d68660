package io.concord.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.EmbeddedConcord;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Clients that call Spring's interceptor themselves, as those of OpenFeign do. {@code SpringVersionsIT} runs the real library. */
@Tag("boot-3")
class RepeatedInterceptorTest {
    private final EmbeddedConcord store = EmbeddedConcord.start();
    private final List<AnnotationConfigApplicationContext> contexts = new ArrayList<>();

    @CacheConfig(cacheNames = "prices")
    public interface Remote {
        @Cacheable(key = "#p0")
        default int find(String item, Supplier<Integer> request) {
            return request.get();
        }

        @CachePut(key = "#p0")
        default int save(String item, int price) {
            return price;
        }

        @CacheEvict(key = "#p0")
        default void change(String item) {}
    }

    private static final class Server implements Remote {}

    private record Request(Method getMethod, Object getThis, List<Object> arguments) implements MethodInvocation {
        @Override
        public @Nullable Object[] getArguments() {
            return arguments.toArray();
        }

        @Override
        public @Nullable Object proceed() throws ReflectiveOperationException {
            return getMethod.invoke(getThis, getArguments());
        }

        @Override
        public AccessibleObject getStaticPart() {
            return getMethod;
        }
    }

    /** Passes one call on for two keys. */
    private record WithRefill(Remote client) implements Remote {
        @Override
        public void change(String item) {
            client.change(item + " refill");
        }
    }

    @AfterEach
    void close() {
        contexts.forEach(AnnotationConfigApplicationContext::close);
        store.close();
    }

    @ParameterizedTest
    @CsvSource({"local,true", "local,false", "shared,true", "shared,false"})
    void a_slow_load_does_not_undo_an_eviction(String preset, boolean isBean) {
        var one = client(preset, isBean);
        var two = client(preset, isBean);

        one.find("tea", () -> {
            two.change("tea");
            return 1;
        });

        assertThat(one.find("tea", () -> 2)).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void a_load_does_not_evict_the_value_of_another_instance(boolean isBean) {
        var one = client("local", isBean);
        var two = client("local", isBean);

        one.find("tea", () -> 1);
        two.find("tea", () -> 2);

        assertThat(one.find("tea", () -> 3)).isEqualTo(1);
        assertThat(two.find("tea", () -> 3)).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"local,true", "local,false", "shared,true", "shared,false"})
    void a_put_is_kept_and_replaces_the_values_of_other_instances(String preset, boolean isBean) {
        var one = client(preset, isBean);
        var two = client(preset, isBean);
        two.find("tea", () -> 1);

        one.save("tea", 2);

        assertThat(one.find("tea", () -> 3)).isEqualTo(2);
        assertThat(two.find("tea", () -> 2)).isEqualTo(2);
    }

    @Test
    void a_bean_causes_no_warning() {
        try (var log = new LogLines(UnwrappedAdvice.class)) {
            client("local", true).find("tea", () -> 1);

            assertThat(log.lines()).isEmpty();
        }
    }

    @Test
    void a_call_of_the_same_method_within_a_load_keeps_its_cache() {
        var client = client("local", true);

        client.find("tea", () -> client.find("milk", () -> 1));

        assertThat(client.find("milk", () -> 2)).isEqualTo(1);
    }

    @Test
    void a_bean_that_calls_a_client_with_another_key_evicts_that_key() {
        var context = start("local");
        var client = clientOf(context);
        context.registerBean("refills", Remote.class, () -> new WithRefill(client));
        client.find("tea refill", () -> 1);

        context.getBean("refills", Remote.class).change("tea");

        assertThat(client.find("tea refill", () -> 2)).isEqualTo(2);
    }

    private Remote client(String preset, boolean isBean) {
        var context = start(preset);
        context.registerBean(Remote.class, () -> clientOf(context));
        return isBean ? context.getBean(Remote.class) : clientOf(context);
    }

    private AnnotationConfigApplicationContext start(String preset) {
        var properties = new Properties();
        properties.setProperty("concord.client.preset", preset);
        properties.setProperty("concord.client.timeout-millis", "60000");
        var context = new AnnotationConfigApplicationContext();
        contexts.add(context);
        context.register(LocalInstances.Caching.class);
        context.registerBean(
                ConcordCacheManager.class, ConcordCacheManager.builder(URI.create(store.address()), properties)::build);
        context.refresh();
        Objects.requireNonNull(context.getBean(ConcordCacheManager.class).getConcordCache("prices"))
                .methods
                .results
                .whenReady()
                .toCompletableFuture()
                .join();
        return context;
    }

    private static Remote clientOf(AnnotationConfigApplicationContext context) {
        var interceptor = context.getBean(CacheInterceptor.class);
        var server = new Server();
        return (Remote) Proxy.newProxyInstance(
                Remote.class.getClassLoader(),
                new Class<?>[] {Remote.class},
                (proxy, method, arguments) -> interceptor.invoke(
                        new Request(method, server, arguments == null ? List.of() : List.of(arguments))));
    }
}
