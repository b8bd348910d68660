package io.concord.spring;

import io.concord.jcache.api.CachedResults;
import java.lang.reflect.Method;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.CacheOperationInvoker;
import org.springframework.util.ClassUtils;

/** The way of a future or publisher from the body of a method, through Spring's interceptor, to the caller. */
final class AsynchronousResult {
    private static final boolean HAS_REACTOR =
            ClassUtils.isPresent("reactor.core.publisher.Flux", MethodCall.class.getClassLoader());
    private static final CompletableFuture<?> NO_WRITES = CompletableFuture.completedFuture(true);

    private final MethodCall call;
    private final CallerContext context;

    /** A monitor would pin a virtual thread while the method runs. */
    private final ReentrantLock running = new ReentrantLock();

    private CompletableFuture<?> writes = NO_WRITES;
    private volatile CompletableFuture<?> underWay = NO_WRITES;
    private Executor executor = Runnable::run;
    private @Nullable CompletableFuture<?> read;
    private boolean leavesThread;
    private @Nullable Object body;
    private @Nullable Throwable thrown;

    AsynchronousResult(MethodCall call, CallerContext context) {
        this.call = call;
        this.context = context;
    }

    static boolean isReturnedBy(Method method) {
        var type = method.getReturnType();
        return type == CompletableFuture.class
                || type == CompletionStage.class
                || (HAS_REACTOR && ReactiveCalls.isReactive(method));
    }

    /** Returns whether this thread must never wait, like an event loop. */
    static boolean isOnNonBlockingThread() {
        return HAS_REACTOR && ReactiveCalls.isOnNonBlockingThread();
    }

    /** Returns the future of a read for Spring, which continues the call when it completes. */
    CompletableFuture<?> continueAfter(CompletionStage<?> stage) {
        read = MethodCall.completingWithin(call, stage);
        return read;
    }

    /** Returns the read that Spring waits for; null if Spring calls the method directly. */
    @Nullable CompletableFuture<?> read() {
        return read;
    }

    /** Notes that the caller continues before the method has run. */
    void leaveThread(CachedResults cache, Object key) {
        leavesThread = true;
        call.snapshots().ofArguments(cache, key, CachedMethod.keyArguments(call));
    }

    /** Returns whether a subscription may run the method, and must get the caller's context for that. */
    boolean subscribesWithContext() {
        return leavesThread && read != null && !context.isEmpty();
    }

    /** Returns an executor for a single task, which gets the context that this thread has now. */
    Executor withContext(Executor executor) {
        var owner = Thread.currentThread();
        var captured = context.capture();
        return task -> executor.execute(() -> {
            // An executor may run the task directly. A decorator would then clear the context of its owner.
            if (Thread.currentThread() == owner && MethodCall.current() == call) {
                task.run();
            } else {
                captured.execute(task);
            }
        });
    }

    /** Runs the body, and returns its result for Spring. */
    @Nullable Object fromBody() throws Throwable {
        var result = body();
        // With Reactor, Spring treats a CompletionStage as a Mono after a read.
        if (result instanceof CompletableFuture<?> future
                && (read == null || call.getMethod().getReturnType() == CompletableFuture.class)) {
            var completing = MethodCall.completingWithin(call, future);
            if (completing.isDone() && !completing.isCompletedExceptionally()) {
                call.beforePuts(completing.join());
            }
            return completing;
        }
        return HAS_REACTOR && result != null ? ReactiveCalls.fromBody(result, call) : result;
    }

    /** Runs the body only once, even if Spring takes its exception for a failure of the cache and tries again. */
    @Nullable Object body() throws Throwable {
        running.lock();
        try {
            return bodyOnce();
        } finally {
            running.unlock();
        }
    }

    private @Nullable Object bodyOnce() throws Throwable {
        if (body == null && thrown == null) {
            try {
                call.snapshots().beforeBody(call.getMethod());
                body = call.runBody();
                call.snapshots().afterBody();
            } catch (Throwable e) {
                thrown = e;
            }
        }
        if (thrown != null) {
            throw thrown;
        }
        return body;
    }

    /** Returns Spring's result for the caller. It ends only after the writes of the call. */
    Object toCaller(Object result) throws Throwable {
        if (!leavesThread && thrown != null) {
            throw thrown;
        }
        if (result instanceof CompletableFuture<?> future) {
            return MethodCall.completingWithin(
                    null,
                    future.handle((value, failure) -> takeWrites())
                            .thenCompose(all -> all)
                            .thenCompose(written -> future)
                            .exceptionallyCompose(
                                    failure -> CompletableFuture.failedFuture(original(Stages.cause(failure)))));
        }
        return HAS_REACTOR ? ReactiveCalls.toCaller(result, call) : result;
    }

    /** Spring unwraps the exception of a method only while its interceptor runs. */
    static Throwable original(Throwable failure) {
        return failure instanceof CacheOperationInvoker.ThrowableWrapper wrapper ? wrapper.getOriginal() : failure;
    }

    /** Delays the result until a write has ended. Its failure goes to the application's error handler. */
    void endAfter(CompletionStage<?> write, Executor executor, Consumer<RuntimeException> report) {
        var begun = write.toCompletableFuture();
        var ended = begun.handle((done, failure) -> true);
        underWay = CompletableFuture.allOf(underWay, ended);
        this.executor = executor;
        if (Retrievals.waitsForCluster(call) && call.isOnCallersThread()) {
            ended.join();
        }
        writes = CompletableFuture.allOf(
                writes,
                begun.handleAsync(
                        (done, failure) -> {
                            if (failure != null) {
                                report.accept(Stages.unchecked(Stages.cause(failure)));
                            }
                            return true;
                        },
                        begun.isDone() ? Runnable::run : withContext(executor)));
    }

    /** Delays the result until the changes were repeated. Returns the end of all writes so far, which never fails. */
    CompletionStage<?> afterWrites(CompletionStage<?> repeated) {
        endAfter(repeated, executor, failure -> {});
        return underWay;
    }

    /** Waits for the changes of a method that has thrown, because it has no result that could wait. */
    void awaitWrites() {
        underWay.join();
    }

    /** Synchronized, because the body and the caller's publisher can end on different threads. */
    synchronized void settleChanges() {
        call.settleChanges();
    }

    /** Returns the writes so far and forgets them, so that a new subscription does not see their failure. */
    CompletableFuture<?> takeWrites() {
        settleChanges();
        var taken = writes;
        writes = NO_WRITES;
        return taken;
    }
}
