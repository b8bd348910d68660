package io.concord.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.BeforeBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.util.Nonbinding;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.util.List;
import java.util.Map;
import javax.cache.annotation.CacheResult;
import org.junit.jupiter.api.Test;

/** A server or a library can bring its own implementation of the annotations. */
class OtherInterceptorsTest {
    public static class OtherExtension implements Extension {
        void addBindings(@Observes BeforeBeanDiscovery discovery) {
            discovery
                    .configureInterceptorBinding(CacheResult.class)
                    .methods()
                    .forEach(member -> member.add(Nonbinding.Literal.INSTANCE));
        }
    }

    @Interceptor
    @CacheResult
    @Priority(Interceptor.Priority.PLATFORM_BEFORE)
    static class OtherInterceptor {
        @AroundInvoke
        Object intercept(InvocationContext call) {
            return -1;
        }
    }

    static class Prices {
        private int loads;

        @CacheResult
        int of(String item) {
            return ++loads;
        }
    }

    @Test
    void only_concord_caches_the_method() {
        try (var application = Applications.prepare(Map.of(), Prices.class, OtherInterceptor.class)
                .addExtensions(new OtherExtension())
                .initialize()) {
            var prices = application.select(Prices.class).get();

            assertThat(List.of(prices.of("tea"), prices.of("tea"))).containsExactly(1, 1);
        }
    }
}
