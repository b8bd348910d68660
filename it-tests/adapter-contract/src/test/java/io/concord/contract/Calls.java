package io.concord.contract;

import static java.util.Objects.requireNonNull;

import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The methods of an adapter.
 *
 * @param reading returns null for a miss only if the cache has no loader
 * @param stopping stops the framework
 */
record Calls(
        Function<String, @Nullable Object> reading,
        BiConsumer<String, Object> putting,
        Consumer<String> evicting,
        Runnable stopping)
        implements CacheUnderTest {
    Calls(Function<String, @Nullable Object> reading, BiConsumer<String, Object> putting, Consumer<String> evicting) {
        this(reading, putting, evicting, () -> {});
    }

    Calls(Instance instance) {
        this(instance::read, instance::put, instance::evict, instance::close);
    }

    @Override
    public Object read(String key) {
        return requireNonNull(reading.apply(key));
    }

    @Override
    public void put(String key, Object value) {
        putting.accept(key, value);
    }

    @Override
    public void evict(String key) {
        evicting.accept(key);
    }

    @Override
    public void close() {
        stopping.run();
    }
}
