package io.concord.cache.adapter;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A cache in this process's memory that the application builds and calls itself, with the waits, outages and transactions of its framework. Each method
 * uses the transaction of the calling thread. Thread-safe.
 */
public interface DirectCache {
    /** Opens such caches. An {@link EngineManager} is one, Spring's manager unwraps to one, and in CDI it is a bean. */
    interface Source {
        /**
         * Does not wait for the cluster. See {@link EngineManager#openLocal}.
         *
         * @param weigher null to estimate the bytes of each value
         */
        DirectCache openDirect(
                String name, Map<String, String> settings, @Nullable ToLongBiFunction<Object, Object> weigher);
    }

    /** A loader's result, and a function that gives each of its values the form for {@link EngineCache#fill}. */
    record Loaded<T>(T result, UnaryOperator<Object> toStore) {}

    /** Returns the view for all uses but reads and fills. */
    EngineCache engine();

    /** Returns the view for reads and fills. */
    default EngineCache results() {
        return engine();
    }

    DirectCalls calls();

    default LocalHits hits() {
        return calls();
    }

    /** Returns the policy, which knows the transaction of each thread. */
    FailurePolicy context();

    /** See {@link EngineCache#get(Object, Supplier)}. It refreshes no value. */
    Object get(Object key, Supplier<Object> loader);

    /** Runs a loader whose values the caller fills in. It may return a map or a future. */
    default <T> Loaded<T> load(Supplier<T> loader) {
        return new Loaded<>(Objects.requireNonNull(LoadingThreads.during(loader::get)), UnaryOperator.identity());
    }

    /** Returns whether the cache stores only values whose SQL has run within {@link #load} or {@link #get}. */
    default boolean followsDatabase() {
        return false;
    }

    /** Starts changes, and waits for them. In a transaction, its end sends them and waits. */
    void change(Function<EngineCache, CompletionStage<?>> changes);
}
