package io.concord.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.embedded.ConcordTest;
import java.io.File;
import java.io.Serializable;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import javax.cache.annotation.CacheValue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.Ordered;
import reactor.core.publisher.Flux;

@ConcordTest
class DeclaredTypesTest {
    private static final Cart CART = new Cart(List.of(new Item("tea")), new Card(new Bank("Acme")));

    private final Deque<Runnable> closing = new ArrayDeque<>();

    record Cart(List<? extends Item> items, Payment payment) {}

    record Item(String name) {}

    interface Payment {
        Object bank();
    }

    record Card(Bank bank) implements Payment {}

    record Bank(String name) {}

    record Customer(String name) {}

    record Price(int cents) {}

    record Offer(int cents) {}

    record Stock(int count) {}

    record Receipt(int number) {}

    record Coupon(int number) {}

    record Review(int stars) {}

    interface Marker {}

    record Stranger(int getOrder) implements Serializable, Marker, Ordered {}

    abstract static class Repository<T> {
        @Cacheable("all")
        public Map<String, T[]> all() {
            return Map.of();
        }
    }

    static class Shop extends Repository<Stock> {
        @CachePut(cacheNames = "carts", key = "#p0")
        public Cart save(Customer customer, Stranger notInKey) {
            return CART;
        }

        @Cacheable("prices")
        public CompletableFuture<Optional<Price>> price() {
            return CompletableFuture.completedFuture(Optional.empty());
        }

        @Cacheable("offers")
        public Flux<Offer> offers(File catalog) {
            return Flux.empty();
        }

        @javax.cache.annotation.CachePut(cacheName = "receipts")
        public void keep(String key, @CacheValue Receipt receipt) {}

        @Cacheable("broad")
        public <T extends Comparable<T>> Object broad(
                Serializable any, Marker marker, Ordered ofLibrary, List<T> sorted) {
            return any;
        }

        @CacheEvict(cacheNames = "broad", allEntries = true)
        public Stranger clear(Stranger stranger) {
            return stranger;
        }
    }

    static class LazyCoupons {
        LazyCoupons() {
            throw new AssertionError("a lazy bean was created");
        }

        @Cacheable("coupons")
        public Coupon coupon() {
            return new Coupon(1);
        }
    }

    interface Reviews {
        Object best();
    }

    static class CachedReviews implements Reviews {
        @Override
        @Cacheable("reviews")
        public Review best() {
            return new Review(5);
        }
    }

    @EnableCaching
    static class Caching {}

    @AfterEach
    void close() {
        closing.forEach(Runnable::run);
    }

    @Test
    void an_instance_reads_each_declared_type_before_it_has_called_a_method() {
        var writer = carts(start(manager("shared", "")));
        var reader = carts(start(manager("shared", "")));

        for (var value : List.of(
                CART,
                new Item("tea"),
                new Price(1),
                new Offer(2),
                new Stock(3),
                new Receipt(4),
                new Coupon(5),
                new Review(5),
                new File("tea"))) {
            writer.put(new Customer("alice"), value);

            assertThat(reader.get(new Customer("alice"), Object.class)).isEqualTo(value);
        }
    }

    @Test
    void a_bean_reads_a_declared_type_while_it_is_created() {
        start(manager("shared", "")).getBean(Shop.class).save(new Customer("alice"), new Stranger(1));
        var ofJCache = manager("shared", "");
        ofJCache.getCache("carts");

        for (var manager : List.of(manager("shared", ""), new JCacheCacheManager(ofJCache.getCacheManager()))) {
            var reader = start(
                    manager,
                    context -> context.registerBean(
                            Cart.class,
                            () -> Objects.requireNonNull(carts(context).get(new Customer("alice"), Cart.class))));

            assertThat(reader.getBean(Cart.class)).isEqualTo(CART);
        }
    }

    @Test
    void a_manager_that_is_no_bean_learns_the_types_from_a_call() {
        var application = start(new CompositeCacheManager(manager("shared", "")));

        application.getBean(Shop.class).save(new Customer("alice"), new Stranger(1));

        assertThat(carts(application).get(new Customer("alice"), Cart.class)).isEqualTo(CART);
    }

    @Test
    void a_new_instance_reads_a_put_whose_key_and_value_were_allowed_by_an_earlier_value() {
        var writer = carts(start(manager("shared", "")));
        writer.put("alice", CART);

        writer.put("bank", new Bank("Acme"));
        writer.put(new Bank("Acme"), "found");

        assertThat(carts(start(manager("shared", ""))).get("bank", Bank.class)).isEqualTo(new Bank("Acme"));
        assertThat(carts(start(manager("shared", ""))).get(new Bank("Acme"), String.class))
                .isEqualTo("found");
    }

    @Test
    void broad_types_and_types_that_are_not_stored_open_nothing() {
        var cache = carts(start(manager("shared", "")));
        var remedy = "concord.client.serial-filter=" + Stranger.class.getName();
        carts(start(manager("shared", "io.concord.**"))).put("alice", new Stranger(1));

        assertThatThrownBy(() -> cache.get("alice")).hasMessageContaining(remedy);
        assertThatThrownBy(() -> cache.put("bob", new Stranger(1))).hasMessageContaining(remedy);
    }

    @Test
    void the_filter_of_the_application_rejects_a_declared_type() {
        var cache = carts(start(manager("shared", "!" + Item.class.getName())));
        carts(start(manager("shared", ""))).put("alice", CART);

        assertThatThrownBy(() -> cache.get("alice")).hasMessageContaining("serial-filter");
        assertThatThrownBy(() -> cache.put("bob", CART)).hasMessageContaining("serial-filter=" + Item.class.getName());
    }

    @Test
    void without_the_preset_no_value_is_stored_that_an_earlier_client_would_refuse() {
        var cache = carts(start(manager("", "")));

        assertThatThrownBy(() -> cache.put("alice", CART)).hasMessageContaining("preset=shared");
    }

    private ConcordCacheManager manager(String preset, String filter) {
        var properties = new Properties();
        properties.setProperty("concord.client.timeout-millis", "60000");
        properties.setProperty("concord.client.serial-filter", filter);
        if (!preset.isEmpty()) {
            properties.setProperty("concord.client.caches.carts.preset", preset);
        }
        var manager = ConcordCacheManager.builder(null, properties).build();
        closing.push(manager::destroy);
        return manager;
    }

    private AnnotationConfigApplicationContext start(CacheManager manager) {
        return start(manager, context -> {});
    }

    private AnnotationConfigApplicationContext start(
            CacheManager manager, Consumer<AnnotationConfigApplicationContext> earlyBeans) {
        var context = new AnnotationConfigApplicationContext();
        context.registerBean(CacheManager.class, () -> manager);
        earlyBeans.accept(context);
        context.register(Caching.class, ConcordCachePostProcessor.class, Shop.class);
        context.registerBean(Reviews.class, CachedReviews::new);
        context.registerBean(LazyCoupons.class, definition -> definition.setLazyInit(true));
        context.refresh();
        closing.push(context::close);
        return context;
    }

    private static Cache carts(AnnotationConfigApplicationContext application) {
        return Objects.requireNonNull(application.getBean(CacheManager.class).getCache("carts"));
    }
}
