package io.concord.benchmarks.comparison;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.Caching;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** The tills of a Spring application with JDBC. They differ in the method that sells. */
final class SpringTills {
    @EnableTransactionManagement(order = 2)
    static class Transactions {}

    /** The service with the cached methods. */
    public static class Sales {
        private final JdbcTemplate database;
        private final String select;
        private final String update;

        Sales(DataSource pool, String schema) {
            this.database = new JdbcTemplate(pool);
            this.select = "select sold from " + schema + ".sale where id = ?";
            this.update = "update " + schema + ".sale set sold = sold + 1 where id = ?";
        }

        @Cacheable({"books", "pages", "offers"})
        public int soldInThree(long book) {
            return sold(book);
        }

        @Cacheable("books")
        public int sold(long book) {
            return Objects.requireNonNull(database.queryForObject(select, Integer.class, book));
        }

        @Cacheable(cacheResolver = "byFirstArgument")
        public int soldIn(String cache, long book) {
            return sold(book);
        }

        @CacheEvict("books")
        public void evict(long book) {}

        @Transactional
        @CacheEvict("books")
        public void sell(long book) {
            database.update(update, book);
        }

        @Transactional
        @Caching(evict = {@CacheEvict("books"), @CacheEvict("pages"), @CacheEvict("offers")})
        public void sellInThree(long book) {
            database.update(update, book);
        }
    }

    /** A service whose transaction encloses the eviction. */
    public static class Orders {
        @Transactional
        public void place(Runnable sale) {
            sale.run();
        }
    }

    record Instance(Sales sales, Orders orders) {}

    private final List<Instance> instances;

    /** @param caches returns null for an application without caches */
    SpringTills(List<DataSource> pools, String schema, Supplier<@Nullable CacheManager> caches) {
        this.instances = pools.stream()
                .map(pool -> start(pool, schema, caches.get()))
                .map(beans -> new Instance(beans.getBean(Sales.class), beans.getBean(Orders.class)))
                .toList();
    }

    private static ApplicationContext start(DataSource pool, String schema, @Nullable CacheManager caches) {
        var context = new AnnotationConfigApplicationContext();
        context.register(Transactions.class, Orders.class);
        context.registerBean(JdbcTransactionManager.class, () -> new JdbcTransactionManager(pool));
        context.registerBean(Sales.class, () -> new Sales(pool, schema));
        if (caches != null) {
            Beans.enableCaching(context, caches);
            context.registerBean("byFirstArgument", CacheResolver.class, () -> byFirstArgument(caches));
        }
        context.refresh();
        return context;
    }

    private static CacheResolver byFirstArgument(CacheManager caches) {
        return call -> List.of(Objects.requireNonNull(caches.getCache(String.valueOf(call.getArgs()[0]))));
    }

    Instance instance(int index) {
        return instances.get(index);
    }

    Till till(boolean evictsThree, boolean isNested) {
        return new Till() {
            @Override
            public void sell(int instance, long book) {
                var beans = instances.get(instance);
                Runnable sale = evictsThree
                        ? () -> beans.sales().sellInThree(book)
                        : () -> beans.sales().sell(book);
                if (isNested) {
                    beans.orders().place(sale);
                } else {
                    sale.run();
                }
            }

            @Override
            public int sold(int instance, long book) {
                var sales = instances.get(instance).sales();
                return evictsThree ? sales.soldInThree(book) : sales.sold(book);
            }
        };
    }
}
