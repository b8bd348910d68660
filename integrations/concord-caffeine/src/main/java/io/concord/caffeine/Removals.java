package io.concord.caffeine;

import static java.util.Objects.requireNonNullElse;

import com.github.benmanes.caffeine.cache.RemovalCause;
import io.concord.cache.adapter.LocalEntries;
import io.concord.jcache.api.DropReason;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the engine's drops into removal events and eviction counts. A listener may close each value that it gets. So it gets each value
 * once, also that of a refused put, but never one that stays in the cache. It gets no refused load, because the caller of {@code get} has
 * that value. Thread-safe.
 */
final class Removals implements LocalEntries.Listener {

    private final Options options;
    private final LocalEntries entries;
    private final @Nullable ListenerCalls calls;
    private final ScheduledCleanUp cleanUp;

    /** By key. The lists are immutable. */
    private final Map<Object, List<Offer>> offers = new ConcurrentHashMap<>();

    /** A value on its way into the cache. */
    private static final class Offer {
        final Object value;
        final boolean isPut;
        volatile boolean isStored;

        Offer(Object value, boolean isPut) {
            this.value = value;
            this.isPut = isPut;
        }
    }

    Removals(Options options, LocalEntries entries) {
        var listener = options.listener();
        this.options = options;
        this.entries = entries;
        this.calls = listener == null ? null : new ListenerCalls(listener, options);
        this.cleanUp = new ScheduledCleanUp(options, entries);
        if (listener != null || options.recordsStats() || options.scheduler() != null) {
            entries.listen(this);
        }
    }

    /** Runs an operation of the application. Its thread then passes its own events to the executor. */
    <T extends @Nullable Object> T during(Supplier<T> operation) {
        if (options.immediateRemoval() == null) {
            return calls == null ? operation.get() : calls.during(operation);
        }
        Supplier<T> emptying = () -> {
            var result = operation.get();
            entries.cleanUp();
            return result;
        };
        return calls == null ? emptying.get() : calls.during(emptying);
    }

    /** Like {@link #during}, for an operation without a result. */
    void run(Runnable operation) {
        during(() -> {
            operation.run();
            return true;
        });
    }

    /** Reports the expired values before a change can take them for its own. */
    void beforeChange() {
        if (calls != null || options.recordsStats()) {
            entries.cleanUp();
        }
    }

    /** Call it before the engine gets a value. Run the result when the engine has decided: it reports a value that was not stored. */
    Runnable offerPut(Object key, Object value) {
        return offer(key, value, true);
    }

    /** Like {@link #offerPut}, but its result reports nothing. */
    Runnable offerLoad(Object key, Object value) {
        return offer(key, value, false);
    }

    private Runnable offer(Object key, Object value, boolean isPut) {
        if (calls == null) {
            return () -> {};
        }
        var offer = new Offer(value, isPut);
        offers.merge(
                key,
                List.of(offer),
                (earlier, own) -> Stream.concat(earlier.stream(), own.stream()).toList());
        return () -> {
            offers.computeIfPresent(
                    key,
                    (same, all) -> all.size() == 1
                            ? null
                            : all.stream().filter(other -> other != offer).toList());
            var present = offer.isStored || !isPut ? value : entries.peek(key);
            if (present != value) {
                report(key, value, present == null ? RemovalCause.EXPLICIT : RemovalCause.REPLACED);
            }
        };
    }

    private Stream<Offer> unstored(Object key) {
        return offers.getOrDefault(key, List.of()).stream().filter(offer -> !offer.isStored);
    }

    @Override
    public void stored(Object key, Object value) {
        cleanUp.start();
        if (!offers.isEmpty()) {
            unstored(key).filter(offer -> offer.value == value).findFirst().ifPresent(offer -> offer.isStored = true);
        }
    }

    @Override
    public void removed(Object key, Object value, long weight, DropReason reason) {
        guarded(() -> {
            switch (reason) {
                case SIZE -> evicted(key, value, weight, RemovalCause.SIZE);
                case EXPIRED ->
                    evicted(key, value, weight, requireNonNullElse(options.immediateRemoval(), RemovalCause.EXPIRED));
                default ->
                    changed(
                            key,
                            value,
                            unstored(key).anyMatch(offer -> offer.isPut)
                                    ? RemovalCause.REPLACED
                                    : RemovalCause.EXPLICIT);
            }
        });
    }

    @Override
    public void replaced(Object key, Object value, @Nullable Object next) {
        guarded(() -> changed(key, value, RemovalCause.REPLACED));
    }

    /** An exception of the application's key must not stop an invalidation. */
    private void guarded(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            options.warn("a removal was not recorded", e);
        }
    }

    private void evicted(Object key, Object value, long weight, RemovalCause cause) {
        report(key, value, cause);
        options.stats().recordEviction(options.weigher() == null ? 1 : (int) weight, cause);
    }

    /** An object that replaces itself stays in the cache. Guava reports it all the same. */
    private void changed(Object key, Object value, RemovalCause cause) {
        if (options.isGuava() || unstored(key).noneMatch(offer -> offer.value == value)) {
            report(key, value, cause);
        }
    }

    private void report(Object key, Object value, RemovalCause cause) {
        if (calls != null) {
            calls.add(key, value, cause);
        }
    }
}
