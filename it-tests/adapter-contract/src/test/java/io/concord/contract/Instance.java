package io.concord.contract;

import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The calls of one instance on its cache, for keys of any type.
 *
 * @param reading returns the cached value, or else loads one
 * @param stopping stops the framework, but not the cache manager
 */
public record Instance(
        Function<Object, @Nullable Object> reading,
        BiConsumer<Object, Object> putting,
        Consumer<Object> evicting,
        Runnable clearing,
        Runnable stopping)
        implements AutoCloseable {
    public @Nullable Object read(Object key) {
        return reading.apply(key);
    }

    /** The second read waits for the fill of a shared value. */
    public void load(Object key) {
        read(key);
        read(key);
    }

    public void put(Object key, Object value) {
        putting.accept(key, value);
    }

    public void evict(Object key) {
        evicting.accept(key);
    }

    void clear() {
        clearing.run();
    }

    @Override
    public void close() {
        stopping.run();
    }
}
