package io.concord.spring;

import io.concord.jcache.api.ChangeGroup;
import io.concord.jcache.api.Outage;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.AbstractCacheInvoker;
import org.springframework.cache.interceptor.CacheErrorHandler;

/** Makes the puts and evictions of one {@link MethodCall} act together. */
final class CallChanges {
    private static final CompletableFuture<?> DONE = CompletableFuture.completedFuture(true);

    private final MethodCall call;
    private final ChangeGroup group = new ChangeGroup();
    private @Nullable Write last;
    private volatile CompletableFuture<?> underWay = DONE;

    /** The caller gets this failure after Spring has named all other changes, so that they are resent, too. */
    private @Nullable RuntimeException outage;

    private boolean interrupted;
    private boolean replaying;

    /**
     * @param start returns the stage to wait for
     * @param blocks whether the thread waits even for an asynchronous method
     */
    record Write(
            Supplier<CompletionStage<Boolean>> start,
            boolean blocks,
            Executor continuations,
            BiConsumer<CacheErrorHandler, RuntimeException> report) {}

    CallChanges(MethodCall call) {
        this.call = call;
    }

    /** Returns whether the write is known to have returned true. For an asynchronous method, its result waits and gets the failure. */
    boolean run(Write write, boolean beforeInvocation) {
        last = write;
        var awaited = group.collect(write.start());
        if (call.isAsynchronous()) {
            delayResult(awaited, write);
            return false;
        }
        try {
            return outage == null && !replaying && Stages.await(awaited);
        } catch (RuntimeException e) {
            if (beforeInvocation || !Outage.isUnavailable(e)) {
                throw e;
            }
            if (isDecorated()) {
                interrupted = true;
                throw e;
            }
            try {
                write.report().accept(call.aspect().getErrorHandler(), e);
            } catch (RuntimeException unhandled) {
                outage = unhandled;
            }
            return false;
        }
    }

    /**
     * Spring skips the remaining changes if a decorator passes an outage on. So its interceptor runs again, without the body and
     * without waiting, and all changes are resent.
     */
    void replayIfInterrupted(MethodInterceptor interceptor, Throwable failure) {
        if (interrupted) {
            replaying = true;
            try {
                interceptor.invoke(call);
            } catch (Throwable e) {
                if (e != failure) {
                    failure.addSuppressed(e);
                }
            }
        }
    }

    boolean isReplaying() {
        return replaying;
    }

    /** A decorator of the application may handle failures, so it must get them at once. */
    private static boolean isDecorated() {
        return StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                        .takeWhile(name -> !name.equals(AbstractCacheInvoker.class.getName()))
                        .anyMatch(name ->
                                !name.startsWith("io.concord.") && !name.startsWith("org.springframework.cache.")));
    }

    /** Settles the changes so far, and waits as for the last of them. The returned stage never fails. */
    CompletionStage<?> settle() {
        var write = last;
        last = null;
        if (write == null) {
            return DONE;
        }
        if (replaying) {
            group.settle((policy, rounds) -> DONE);
            return DONE;
        }
        if (outage != null) {
            group.settle((policy, rounds) -> DONE);
            throw outage;
        }
        var awaited = group.settle(
                (policy, rounds) -> policy instanceof FailurePolicy own ? own.awaited(rounds, false) : rounds);
        if (call.isAsynchronous()) {
            return delayResult(awaited, write);
        }
        try {
            Stages.await(awaited);
        } catch (RuntimeException e) {
            write.report().accept(call.aspect().getErrorHandler(), e);
        }
        return DONE;
    }

    /** Waits for the changes of an asynchronous method that has thrown, because it has no result that could wait. */
    void await() {
        underWay.join();
    }

    private CompletionStage<?> delayResult(CompletionStage<?> awaited, Write write) {
        var ended = awaited.handle((done, failure) -> true).toCompletableFuture();
        underWay = CompletableFuture.allOf(underWay, ended);
        if (write.blocks() && call.isOnCallersThread()) {
            ended.join();
        }
        call.asynchronous().endAfter(awaited, write.continuations(), write.report());
        return ended;
    }
}
