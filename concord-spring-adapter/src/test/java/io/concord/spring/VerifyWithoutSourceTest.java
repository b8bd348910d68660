package io.concord.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.embedded.ConcordTest;
import io.concord.jcache.api.Values;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import reactor.core.publisher.Flux;

/** A hit that {@code verify} has chosen stays a hit if its method fails. */
@ConcordTest
class VerifyWithoutSourceTest {
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private volatile UnaryOperator<Object> body = key -> "tea";

    static class Lists {
        @Cacheable(cacheNames = Orders.CACHE, key = "1")
        public Flux<Integer> rows(Flux<Integer> source) {
            return source;
        }

        @Cacheable(cacheNames = Orders.CACHE, key = "2")
        public Optional<String> first(Supplier<Optional<String>> source) {
            return source.get();
        }
    }

    @AfterEach
    void close() {
        context.close();
    }

    private Orders start(Values values, boolean isDecorated) {
        var manager = ConcordCacheManager.builder()
                .cacheDefaults(CacheSettings.DEFAULTS.withValues(values).withVerify(1))
                .build();
        context.register(LocalInstances.Caching.class, Lists.class);
        context.registerBean(ConcordCacheManager.class, () -> manager);
        context.registerBean(Orders.class, () -> new Orders(key -> body.apply(key)));
        if (isDecorated) {
            context.registerBean(Boxing.class, () -> new Boxing(manager), bean -> bean.setPrimary(true));
        }
        context.refresh();
        return context.getBean(Orders.class);
    }

    @ParameterizedTest
    @CsvSource({"LOCAL,false", "LOCAL,true", "SHARED,false", "SHARED,true"})
    void each_kind_of_method_returns_its_cached_value(Values values, boolean isDecorated) {
        var orders = start(values, isDecorated);
        Runnable calls = () -> {
            assertThat(List.of(orders.plain(1), orders.synced(2))).containsOnly("tea");
            for (var kind : Orders.Kind.values()) {
                assertThat(kind.call(orders, kind.name()).join()).as("%s", kind).isEqualTo("tea");
            }
        };
        calls.run();

        body = key -> {
            throw new IllegalStateException("the database is down");
        };

        calls.run();
        assertThatThrownBy(() -> orders.plain("a miss")).hasMessage("the database is down");
        assertThatThrownBy(() -> orders.mono("a miss").block()).hasMessage("the database is down");
    }

    @ParameterizedTest
    @EnumSource(Values.class)
    void a_flux_that_breaks_halfway_returns_each_cached_element_once(Values values) {
        start(values, false);
        var lists = context.getBean(Lists.class);
        lists.rows(Flux.just(1, 2, 3)).blockLast();

        var rows = lists.rows(Flux.just(1, 2).concatWith(Flux.error(new IOException("reset"))));

        assertThat(rows.collectList().block()).containsExactly(1, 2, 3);
    }

    @Test
    void an_exhausted_pool_is_not_taken_for_a_deleted_row() {
        start(Values.LOCAL, false);
        var lists = context.getBean(Lists.class);
        lists.first(() -> Optional.of("tea"));

        var hit = lists.first(() -> {
            throw new IllegalStateException(new SQLException(new NoSuchElementException("no idle object")));
        });

        assertThat(hit).contains("tea");
    }
}
