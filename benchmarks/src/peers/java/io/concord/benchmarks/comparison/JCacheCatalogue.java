package io.concord.benchmarks.comparison;

import java.io.Serializable;
import java.util.Map;
import java.util.function.LongFunction;
import javax.cache.Cache;
import javax.cache.configuration.FactoryBuilder;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.integration.CacheLoader;

/** A catalogue that calls JCache itself. The misses have a cache of their own, so that they push nothing out. */
final class JCacheCatalogue extends Catalogue {
    private final Cache<Long, Object> known;
    private final Cache<Long, Object> misses;

    /** Loads rows that never change. It needs no database, so the members of Hazelcast can run it. */
    private record Loader() implements CacheLoader<Long, Object>, Serializable {
        @Override
        public Product load(Long id) {
            return Product.of(id, 0);
        }

        @Override
        public Map<Long, Object> loadAll(Iterable<? extends Long> ids) {
            throw new UnsupportedOperationException("the benchmark reads single keys");
        }
    }

    JCacheCatalogue(JCacheProvider provider, LongFunction<Product> database, boolean missesReadThrough) {
        super(database);
        var name = missesReadThrough ? "products-read-through" : "products";
        var ofMisses = new MutableConfiguration<Long, Object>();
        if (missesReadThrough) {
            ofMisses.setReadThrough(true).setCacheLoaderFactory(FactoryBuilder.factoryOf(new Loader()));
        }
        known = provider.open(name, new MutableConfiguration<>());
        misses = provider.open(name + "-misses", ofMisses);
    }

    @Override
    public Product find(long id) {
        var cache = Application.isReadOnce(id) ? misses : known;
        var product = (Product) cache.get(id);
        if (product == null) {
            product = super.find(id);
            cache.put(id, product);
        }
        return product;
    }

    @Override
    public void changed(long id) {
        known.remove(id);
    }
}
