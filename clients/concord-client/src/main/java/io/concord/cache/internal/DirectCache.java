package io.concord.cache.internal;

import static java.util.Objects.requireNonNull;

import io.concord.jcache.api.CachedResults;
import io.concord.jcache.api.CallContext;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A local cache that the application builds and calls itself, with the waits, outages and transactions of its framework. Each method
 * uses the transaction of the calling thread. Thread-safe.
 */
public interface DirectCache {
    /** Opens such caches. The client's managers and Spring's manager unwrap to it, and in CDI it is a bean. */
    interface Source {
        /**
         * Does not wait for the cluster. See {@link FrameworkSettings.OfManager#openLocal}.
         *
         * @param weigher null to estimate the bytes of each value
         */
        DirectCache openDirect(
                String name, Map<String, String> settings, @Nullable ToLongBiFunction<Object, Object> weigher);
    }

    /** A loader's result, and a function that gives each of its values the form for {@link CachedResults#fill}. */
    record Loaded<T>(T result, UnaryOperator<Object> toStore) {}

    /** Returns the engine's own view, which implements the other interfaces of this package. */
    CachedResults engine();

    /** Returns the view for reads and fills. */
    default CachedResults results() {
        return engine();
    }

    default LocalHits hits() {
        return requireNonNull(((LocalHits.Source) engine()).localHits());
    }

    CallContext context();

    /** See {@link CachedResults#get(Object, Supplier)}. */
    default Object get(Object key, Supplier<Object> loader) {
        return results().get(key, () -> load(loader).result());
    }

    /** Runs a loader whose values the caller fills in. It may return a map or a future. */
    default <T> Loaded<T> load(Supplier<T> loader) {
        return new Loaded<>(loader.get(), UnaryOperator.identity());
    }

    /** Returns whether the cache stores only values whose SQL has run within {@link #load} or {@link #get}. */
    default boolean followsDatabase() {
        return false;
    }

    /** Call it before direct puts. Returns the stamp from which their values date; empty if they date from now. */
    default OptionalLong beginPuts() {
        return OptionalLong.empty();
    }

    /** Starts changes, and waits for them. In a transaction, its end sends them and waits. */
    void change(Function<CachedResults, CompletionStage<?>> changes);
}
