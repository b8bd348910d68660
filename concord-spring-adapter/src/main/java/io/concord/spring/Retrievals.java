package io.concord.spring;

import io.concord.jcache.api.CachedResults;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Reads one cache for methods that return a future or a publisher, and decides on which thread they run after a miss. */
final class Retrievals {
    private final ConcordSpringCache cache;
    private final CachedResults results;
    private final Executor continuations;

    /** Loads whose future is incomplete. Their thread must not wait for them, because it may be the one to complete them. */
    private final Set<Begun> pending = ConcurrentHashMap.newKeySet();

    private record Begun(Thread thread, int keyHash) {}

    Retrievals(ConcordSpringCache cache, CachedResults results, Executor continuations) {
        this.cache = cache;
        this.results = results;
        this.continuations = continuations;
    }

    /** Returns whether this thread waits for the cluster, and runs the method itself even with shared values. */
    static boolean waitsForCluster(@Nullable MethodCall call) {
        return (call == null || call.isOnCallersThread())
                && (DatabaseWork.transaction() != null || (call != null && CachedMethod.isOfAsync(call)));
    }

    /** Completes with the stored value or null. Returns null for a method's miss that is known at once, as Spring allows. */
    @Nullable CompletableFuture<?> read(Object key, UnaryOperator<@Nullable Object> wrap) {
        var call = MethodCall.current();
        var waits = waitsForCluster(call);
        var stays = waits || (call != null && results.isLocal());
        var evicted = call == null ? null : call.settleChanges();
        var asked = results.getAsync(key).toCompletableFuture();
        var read =
                evicted == null ? asked : evicted.thenCompose(settled -> asked).toCompletableFuture();
        if (stays && !waits && !read.isDone() && AsynchronousResult.isOnNonBlockingThread()) {
            // A miss is always correct, and keeps the method on this thread.
            read = CompletableFuture.completedFuture(null);
        }
        var known = (stays || read.isDone())
                && read.handle((found, failure) -> failure == null).join();
        if (call == null) {
            var ended = stays || (known && results.isLocal())
                    ? read
                    : read.whenCompleteAsync((found, failure) -> {}, continuations);
            return MethodCall.completingWithin(null, ended.thenApply(wrap));
        }
        var result = call.asynchronous();
        if (known && read.join() != null) {
            return result.continueAfter(read.thenApply(wrap));
        }
        var snapshot = results.snapshotKey(key);
        Runnable missed = () -> call.missed(new MethodCall.Miss(cache, key, snapshot, results.stamp()));
        if (stays) {
            missed.run();
            return known ? null : result.continueAfter(read);
        }
        result.leaveThread(results, key);
        return result.continueAfter(read.whenCompleteAsync(
                        (found, failure) -> {
                            if (found == null) {
                                missed.run();
                            }
                        },
                        result.withContext(continuations))
                .thenApply(wrap));
    }

    /** Completes with the stored value, which one caller of all instances loads. */
    CompletionStage<Object> load(Object key, Supplier<CompletionStage<Object>> loader) {
        var call = MethodCall.current();
        if (waitsForCluster(call)) {
            return loadHere(key, loader);
        }
        if (results.isLocal()) {
            return loadLocally(call, key, loader);
        }
        if (call == null) {
            return results.getAsync(key, loader, continuations)
                    .whenCompleteAsync((stored, failure) -> {}, continuations);
        }
        var snapshot = results.snapshotKey(key);
        var result = call.asynchronous();
        result.leaveThread(results, key);
        var context = result.withContext(Runnable::run);
        Supplier<CompletionStage<Object>> body = () -> CompletableFuture.supplyAsync(loader, context)
                .thenCompose(loading -> call.snapshots().isRaced()
                        // The eviction makes the cluster refuse the value.
                        ? evict(snapshot).handle((done, failure) -> loading).thenCompose(stage -> stage)
                        : loading);
        return results.getAsync(key, body, continuations)
                .whenCompleteAsync((stored, failure) -> {}, result.withContext(continuations));
    }

    /** Runs the method here, but does not wait for the load of another caller. If a tag outdates that load, the pool runs it. */
    private CompletionStage<Object> loadLocally(
            @Nullable MethodCall call, Object key, Supplier<CompletionStage<Object>> loader) {
        var mayWait = !AsynchronousResult.isOnNonBlockingThread();
        if (!mayWait && !results.whenReady().toCompletableFuture().isDone()) {
            return loader.get();
        }
        Executor context = call == null ? Runnable::run : call.asynchronous().withContext(Runnable::run);
        var thread = new WaitingThread(continuations);
        var loaded = results.getAsync(
                key, () -> CompletableFuture.supplyAsync(loader, context).thenCompose(stage -> stage), thread);
        // The first step ends a hit, runs the method, or joins another load.
        var ended = loaded.whenCompleteAsync((stored, failure) -> {}, thread);
        if (mayWait) {
            thread.runFirst();
        } else {
            thread.runQueued();
        }
        return ended;
    }

    /** Waits for the cluster and for the loads of other callers, but not for the method's own future. */
    private CompletionStage<Object> loadHere(Object key, Supplier<CompletionStage<Object>> loader) {
        var begun = new Begun(Thread.currentThread(), key.hashCode());
        if (!pending.add(begun)) {
            return loader.get();
        }
        var thread = new WaitingThread(continuations);
        Supplier<CompletionStage<Object>> body = () -> {
            var loading = loader.get().toCompletableFuture();
            if (!loading.isDone()) {
                thread.release();
            }
            return loading;
        };
        var loaded = CompletableFuture.completedFuture(key)
                .thenCompose(given -> results.getAsync(given, body, thread))
                .whenCompleteAsync(
                        (stored, failure) -> {
                            pending.remove(begun);
                            thread.release();
                        },
                        thread);
        thread.work();
        return loaded;
    }

    private CompletionStage<?> evict(Supplier<@Nullable Object> snapshot) {
        var key = snapshot.get();
        return key == null ? CompletableFuture.completedFuture(false) : results.evict(key);
    }
}
