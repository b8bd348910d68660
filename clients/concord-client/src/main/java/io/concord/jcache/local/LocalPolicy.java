package io.concord.jcache.local;

import io.concord.cache.internal.Availability;
import io.concord.cache.store.Stages;
import io.concord.jcache.api.CachedResults;
import io.concord.jcache.api.Outage;
import io.concord.jcache.api.ResultMode;
import io.concord.jcache.api.UndecodableException;
import io.concord.jcache.api.UnsupportedKeyException;
import io.concord.spi.Failures;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;

/** Decides which failures reach the caller of a local cache. JCache has no transactions. */
final class LocalPolicy implements Availability.Policy {
    private static final System.Logger LOG = System.getLogger(LocalPolicy.class.getName());

    private final String name;
    private final Availability availability;
    private final @Nullable ToLongBiFunction<Object, Object> weigher;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    LocalPolicy(String name, ResultMode mode, Outage outage, @Nullable ToLongBiFunction<Object, Object> weigher) {
        this.weigher = weigher;
        this.name = name;
        this.availability = new Availability(name, mode, outage);
    }

    @Override
    public Availability availability() {
        return availability;
    }

    @Override
    public OptionalLong weight(Object key, Object value) {
        return weigher == null ? OptionalLong.empty() : OptionalLong.of(weigher.applyAsLong(key, value));
    }

    @Override
    public boolean isMiss(Throwable failure) {
        return failure instanceof UnsupportedKeyException
                || failure instanceof UndecodableException
                || availability.toleratesRead(failure);
    }

    @Override
    public void notStored(Throwable failure) {
        if (!isMiss(failure) && !hasWarned.getAndSet(true)) {
            LOG.log(System.Logger.Level.WARNING, "cache '" + name + "': a loaded value is not cached", failure);
        }
    }

    /** Waits for a write, also on an interrupted thread. The engine resends a write that an outage has stopped. */
    void await(CompletionStage<?> write) {
        await(write, availability.failsChanges());
    }

    /** Waits for a step of a read. */
    void awaitRead(CompletionStage<?> step) {
        await(step, false);
    }

    private void await(CompletionStage<?> stage, boolean failsInOutage) {
        var future = stage.toCompletableFuture();
        if (!future.isDone() && isOffline() && !failsInOutage) {
            return;
        }
        try {
            future.join();
        } catch (CompletionException e) {
            var cause = Failures.cause(e);
            if (!isMiss(cause) || (failsInOutage && Outage.isTemporary(cause))) {
                throw cause instanceof RuntimeException known ? known : e;
            }
        }
    }

    /** Begins to send the last evictions before the cache closes. Returns an action that waits for them, and never throws. */
    Runnable flush(CachedResults results) {
        var sent = Stages.of(() -> results.flush().thenApply(done -> true));
        return () -> awaitLast(sent);
    }

    private void awaitLast(CompletionStage<?> evictions) {
        try {
            evictions.toCompletableFuture().join();
        } catch (CompletionException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Some evictions did not reach the cluster before the stop; clear the cache '" + name + "'",
                    e.getCause());
        }
    }
}
