package io.concord.benchmarks.comparison;

import io.concord.benchmarks.comparison.Catalogue.Product;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.interceptor.AbstractCacheResolver;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Two instances of an application, with a shared cache and a simulated database. The ids below {@code KEYS} change, the next
 * {@code KEYS} ids never change, and each higher one is read once.
 */
final class Application {
    private static final int KEYS = 2_000;
    private static final int FILLERS = 16;
    private static final long QUERY_NANOS = 1_000_000;

    /** A kind of call. */
    enum Work {
        HITS,
        HITS_BY_EXPRESSION,
        /** The first caller keeps evicting from another cache in transactions. */
        HITS_BESIDE_WRITER,
        MISSES,
        RARE_CHANGES,
        POPULAR_CHANGES;

        boolean onlyHits() {
            return this == HITS || this == HITS_BY_EXPRESSION || this == HITS_BESIDE_WRITER;
        }
    }

    private final String name;
    private final AtomicIntegerArray storedVersions = new AtomicIntegerArray(KEYS);
    private final AtomicIntegerArray evictedVersions = new AtomicIntegerArray(KEYS);
    private final AtomicLong unusedId = new AtomicLong(2 * KEYS);
    private final TransactionTemplate transactions = new TransactionTemplate(new SimulatedTransactions());
    private final List<Catalogue> instances;

    Application(String name, Supplier<CacheManager> managers) {
        this(name, database -> springInstance(name, managers.get(), database, true));
    }

    /** Returns an application with Spring's default resolver. Only one on each server can have that, because the caches have fixed names. */
    static Application ordinary(String name, Supplier<CacheManager> managers) {
        return new Application(name, database -> springInstance(name, managers.get(), database, false));
    }

    /** Takes a function that creates an instance for a database. */
    Application(String name, Function<LongFunction<Product>, Catalogue> newInstance) {
        this.name = name;
        this.instances = List.of(newInstance.apply(this::query), newInstance.apply(this::query));
    }

    static boolean isReadOnce(long id) {
        return id >= 2 * KEYS;
    }

    String name() {
        return name;
    }

    /** The misses and the orders have a cache of their own, so that they push nothing out of a near cache. */
    private record Names(CacheManager manager, List<String> known, List<String> misses) implements CachingConfigurer {
        @Override
        public CacheResolver cacheResolver() {
            return new AbstractCacheResolver(manager) {
                @Override
                protected List<String> getCacheNames(CacheOperationInvocationContext<?> call) {
                    boolean isOrder = call.getOperation().getCacheNames().contains("orders");
                    return !isOrder && call.getArgs()[0] instanceof Long id && !isReadOnce(id) ? known : misses;
                }
            };
        }
    }

    private static Catalogue springInstance(
            String name, CacheManager manager, LongFunction<Product> database, boolean hasOwnNames) {
        var cache = name.replaceAll("\\W", "");
        var context = new AnnotationConfigApplicationContext();
        Beans.enableCaching(context, manager);
        if (hasOwnNames) {
            context.registerBean(Names.class, () -> new Names(manager, List.of(cache), List.of(cache + "-misses")));
        }
        context.registerBean(Catalogue.class, () -> new Catalogue(database));
        context.refresh();
        return context.getBean(Catalogue.class);
    }

    private Product query(long id) {
        if (id >= KEYS) {
            return Product.of(id, 0);
        }
        var product = Product.of(id, storedVersions.get((int) id));
        LockSupport.parkNanos(ThreadLocalRandom.current().nextInt(10) == 0 ? 20 * QUERY_NANOS : QUERY_NANOS);
        return product;
    }

    /** Loads each product, and then reads it into the near caches of both instances. */
    void fill(Turns turns) throws InterruptedException, ExecutionException {
        turns.inParallel(FILLERS, first -> {
            for (int id = first; id < 2 * KEYS; id += FILLERS) {
                instances.get(0).find(id);
                for (var instance : instances) {
                    instance.find(id);
                }
            }
        });
    }

    /** Makes one call. Returns false if its answer is older than a change whose eviction had returned before the call began. */
    boolean call(Work work, int caller) {
        var catalogue = instances.get(caller % instances.size());
        var random = ThreadLocalRandom.current();
        return switch (work) {
            case HITS -> read(catalogue, KEYS + random.nextInt(KEYS));
            case HITS_BY_EXPRESSION -> {
                int id = KEYS + random.nextInt(KEYS);
                yield catalogue.findByExpression(id).id() == id;
            }
            case HITS_BESIDE_WRITER ->
                caller == 0 ? write(catalogue, random.nextInt(KEYS)) : read(catalogue, KEYS + random.nextInt(KEYS));
            case MISSES -> read(catalogue, unusedId.getAndIncrement());
            case RARE_CHANGES ->
                random.nextInt(1_000) == 0 ? change(catalogue, random.nextInt(KEYS)) : read(catalogue, popularId());
            case POPULAR_CHANGES ->
                random.nextInt(100) == 0 ? change(catalogue, popularId()) : read(catalogue, popularId());
        };
    }

    /** Follows a Zipf-like distribution. */
    private static int popularId() {
        return (int) Math.pow(KEYS, ThreadLocalRandom.current().nextDouble()) - 1;
    }

    private boolean read(Catalogue catalogue, long id) {
        int oldestAllowed = id < KEYS ? evictedVersions.get((int) id) : 0;
        var product = isReadOnce(id) ? catalogue.findNew(id) : catalogue.find(id);
        if (product.id() != id) {
            throw new IllegalStateException(name + " returned product " + product.id() + " instead of " + id);
        }
        return product.version() >= oldestAllowed;
    }

    /** Evicts an order, and keeps the transaction open for ten more queries. */
    private boolean write(Catalogue catalogue, long id) {
        transactions.executeWithoutResult(status -> {
            catalogue.ordered(id);
            LockSupport.parkNanos(10 * QUERY_NANOS);
        });
        return true;
    }

    private boolean change(Catalogue catalogue, int id) {
        int version = storedVersions.incrementAndGet(id);
        catalogue.changed(id);
        evictedVersions.accumulateAndGet(id, version, Math::max);
        return true;
    }
}
