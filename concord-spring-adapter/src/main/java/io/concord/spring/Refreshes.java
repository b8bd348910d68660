package io.concord.spring;

import io.concord.cache.internal.Refresh;
import io.concord.jcache.api.CacheTransaction.Outcome;
import io.concord.jcache.api.CachedResults;
import io.concord.jcache.api.CallContext;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets one caller load a value again that is older than {@code refresh-after}. The caller does so on its own thread, as after a miss. */
final class Refreshes {
    private Refreshes() {}

    /** Returns the value that a read with a loader has found, or the new value if this caller must refresh it. */
    static Object afterRead(
            MethodCache cache, @Nullable CallContext call, Object key, Object found, Supplier<Object> loader) {
        var refresh = cache.claimRefresh(call, key);
        if (refresh == null) {
            return found;
        }
        var load = new Load(cache, call, key, refresh);
        return load.store(load.run(loader, false));
    }

    /** Like {@link #afterRead}, for a loader that returns a stage. Only a hit that is known at once is refreshed. */
    static CompletionStage<Object> afterRetrieval(
            MethodCache cache,
            @Nullable CallContext call,
            Object key,
            CompletionStage<Object> found,
            Supplier<CompletionStage<Object>> loader) {
        var refresh = found.toCompletableFuture().isDone() ? cache.claimRefresh(call, key) : null;
        if (refresh == null) {
            return found;
        }
        var load = new Load(cache, call, key, refresh);
        return load.run(loader, true).thenApply(load::store).whenComplete((value, failure) -> {
            if (failure != null) {
                refresh.postpone();
            }
        });
    }

    /** Ends the refresh of a method that has returned. A decorator can delay the method's put until the commit. */
    static void succeed(Refresh refresh) {
        var transaction = DatabaseWork.transaction();
        if (transaction == null || transaction.isEnding()) {
            refresh.succeed();
            return;
        }
        transaction.atEnd(refresh, outcome -> {
            if (outcome == Outcome.COMMITTED) {
                refresh.succeed();
            } else {
                refresh.cancel();
            }
            return CompletableFuture.completedFuture(outcome);
        });
    }

    private static final class Load {
        private final @Nullable DatabaseFollower follower;
        private final CachedResults results;
        private final Supplier<@Nullable Object> keyAtCall;
        private final Refresh refresh;
        private final long beganNanos = System.nanoTime();
        private DatabaseFollower.@Nullable Basis basis;

        Load(MethodCache cache, @Nullable CallContext call, Object key, Refresh refresh) {
            CallContext context = call == null ? cache : call;
            this.follower = cache.follower;
            this.results = cache.in(new CallContext.Fixed(context, context.transaction()));
            this.keyAtCall = results.snapshotKey(key);
            this.refresh = refresh;
        }

        <T> T run(Supplier<T> loader, boolean isAsynchronous) {
            try {
                return follower == null
                        ? loader.get()
                        : Objects.requireNonNull(
                                FollowedLoads.record(follower, isAsynchronous, loader::get, ended -> basis = ended));
            } catch (Throwable e) {
                refresh.postpone();
                throw e;
            }
        }

        Object store(Object value) {
            results.countLoad(beganNanos);
            var key = keyAtCall.get();
            if (key != null) {
                results.fill(key, basis == null ? value : new FollowedValues.Followed(value, basis), refresh.stamp());
            }
            refresh.succeed();
            return value;
        }
    }
}
