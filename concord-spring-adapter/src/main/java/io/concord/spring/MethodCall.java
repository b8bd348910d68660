package io.concord.spring;

import io.concord.jcache.api.CacheTransaction;
import io.concord.jcache.api.CachedResults;
import io.concord.jcache.api.DataAge;
import io.concord.jcache.api.Outage;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.interceptor.AbstractCacheInvoker;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.util.ObjectUtils;

/**
 * One call of a method with cache annotations. It is current on a thread while Spring's cache interceptor works for it there, and
 * not while the method's body runs. This lets a cache tell the put of a load from a {@code @CachePut}.
 */
final class MethodCall implements MethodInvocation {
    private static final ThreadLocal<@Nullable MethodCall> CURRENT = new ThreadLocal<>();

    private final MethodInvocation invocation;
    private final AbstractCacheInvoker aspect;
    private final CallerContext context;
    private final @Nullable BeanFactory beans;
    private final Thread caller = Thread.currentThread();

    // The steps of a call follow each other, even if they change threads.
    private @Nullable List<Miss> misses;
    private volatile @Nullable CacheTransaction changes;
    private volatile @Nullable CacheTransaction joined;
    private volatile @Nullable OptionalLong oldestData;
    private OptionalLong bodyBegan = OptionalLong.empty();
    private boolean replaying;
    private @Nullable DelayedPuts delayed;
    private @Nullable CallSnapshots snapshots;
    private @Nullable AsynchronousResult result;
    private @Nullable Returned bodyResult;
    private @Nullable Supplier<@Nullable ConcordSpringCache> resolved;
    private int puts;

    /** When the last read missed; 0 once the load is counted. */
    private long missedNanos;

    private record Returned(@Nullable Object value) {}

    /** A read of this call that returned no value. The snapshot is that of the key. */
    record Miss(ConcordSpringCache cache, Object key, Supplier<@Nullable Object> snapshot, long stamp) {}

    MethodCall(
            MethodInvocation invocation,
            AbstractCacheInvoker aspect,
            CallerContext context,
            @Nullable BeanFactory beans) {
        this.invocation = invocation;
        this.aspect = aspect;
        this.context = context;
        this.beans = beans;
    }

    static @Nullable MethodCall current() {
        return CURRENT.get();
    }

    /** Makes a call current, and returns the one before. */
    static @Nullable MethodCall enter(@Nullable MethodCall call) {
        var before = CURRENT.get();
        CURRENT.set(call);
        return before;
    }

    /** Runs a step with this current call, or with none. */
    static void within(@Nullable MethodCall call, Runnable step) {
        var before = enter(call);
        try {
            step.run();
        } finally {
            CURRENT.set(before);
        }
    }

    /** Like {@link #within}, for a step with a result. */
    static <T> T during(MethodCall call, Supplier<T> step) {
        var before = enter(call);
        try {
            return step.get();
        } finally {
            CURRENT.set(before);
        }
    }

    /** Returns a future with the same result, whose dependents run with this current call. Failures are unwrapped. */
    static <T> CompletableFuture<T> completingWithin(@Nullable MethodCall call, CompletionStage<T> stage) {
        var future = new CompletableFuture<T>();
        stage.whenComplete((value, failure) -> within(call, () -> {
            if (failure == null) {
                future.complete(value);
            } else {
                future.completeExceptionally(Stages.cause(failure));
            }
        }));
        return future;
    }

    /** Runs Spring's interceptor. An asynchronous result ends only after the writes of this call. */
    @Nullable Object intercept(MethodInterceptor interceptor) throws Throwable {
        var before = enter(this);
        Object returned;
        try {
            returned = interceptor.invoke(this);
        } catch (Throwable e) {
            if (bodyResult != null && Outage.isUnavailable(e)) {
                replay(interceptor, e);
            } else if (result != null) {
                result.awaitWrites();
            }
            throw e;
        } finally {
            CURRENT.set(before);
            afterPuts();
            if (result == null) {
                settleChanges();
            }
        }
        return result == null || returned == null ? returned : result.toCaller(returned);
    }

    /** Spring skips the remaining changes after a failure. So its interceptor runs again, without the body and without waiting. */
    private void replay(MethodInterceptor interceptor, Throwable outage) {
        replaying = true;
        try {
            interceptor.invoke(this);
        } catch (Throwable e) {
            if (e != outage) {
                outage.addSuppressed(e);
            }
        }
    }

    boolean isReplaying() {
        return replaying;
    }

    /** Runs the body of the method. */
    @Override
    public @Nullable Object proceed() throws Throwable {
        if (bodyResult != null && replaying) {
            return bodyResult.value();
        }
        settleChanges();
        if (isAsynchronous()) {
            return asynchronous().fromBody();
        }
        Object returned = null;
        try {
            returned = runBody();
            bodyResult = new Returned(returned);
            return returned;
        } finally {
            countLoad();
            beforePuts(ObjectUtils.unwrapOptional(returned));
        }
    }

    @Nullable Object runBody() throws Throwable {
        if (isAsynchronous()) {
            joined = DatabaseWork.transaction();
        }
        if (misses == null) {
            beginChange();
        }
        var before = enter(null);
        try {
            return storesResult() ? LoadingThreads.during(invocation::proceed) : invocation.proceed();
        } finally {
            CURRENT.set(before);
        }
    }

    /** Notes the time from which a change of the key by others keeps this call's put from being stored. */
    private void beginChange() {
        if (oldestData().isEmpty() && CachedMethod.hasCachePut(this)) {
            var cache = resolved == null ? null : resolved.get();
            if (cache != null && (!isAsynchronous() || CachedMethod.isOfAsync(this))) {
                cache.refreshStamp();
            }
        }
        bodyBegan = OptionalLong.of(System.nanoTime());
    }

    /** Returns the {@link System#nanoTime} from which the value of a put dates; empty before the body. */
    OptionalLong ageOfPut() {
        return bodyBegan.isEmpty()
                ? bodyBegan
                : OptionalLong.of(
                        DataAge.older(bodyBegan.getAsLong(), oldestData().orElse(bodyBegan.getAsLong())));
    }

    /** Remembers the answer for the caller's thread, because a result can complete on another one. */
    OptionalLong oldestData() {
        var known = oldestData;
        if (known == null) {
            known = isOnCallersThread() ? DatabaseWork.oldestData() : OptionalLong.empty();
            oldestData = known;
        }
        return known;
    }

    /** Marks the beginning of the puts, which a decorator may delay until the caller's commit. */
    void beforePuts(@Nullable Object value) {
        if (DatabaseWork.HAS_TRANSACTIONS
                && isOnCallersThread()
                && (misses != null || CachedMethod.hasCachePut(this))) {
            delayed = DelayedPuts.begin(value);
        }
    }

    void afterPuts() {
        var begun = delayed;
        if (begun != null && isOnCallersThread()) {
            delayed = null;
            if (misses == null || puts < misses.size() || CachedMethod.hasCachePut(this)) {
                begun.end(this);
            }
        }
    }

    boolean isOnCallersThread() {
        return Thread.currentThread() == caller;
    }

    AbstractCacheInvoker aspect() {
        return aspect;
    }

    @Nullable BeanFactory beans() {
        return beans;
    }

    AsynchronousResult asynchronous() {
        if (result == null) {
            result = new AsynchronousResult(this, context);
        }
        return result;
    }

    boolean storesResult() {
        return misses != null || CachedMethod.isSync(this) || CachedMethod.hasCachePut(this);
    }

    /** Returns the transaction of the call; without one, the call's own changes. Null if a synchronous call has none so far. */
    @Nullable CacheTransaction transaction() {
        var transaction = joined != null ? joined : DatabaseWork.transaction();
        return transaction != null ? transaction : isAsynchronous() ? ownChanges() : changes;
    }

    /** Like {@link #transaction}, for a change. */
    CacheTransaction transactionOfChange() {
        return Objects.requireNonNullElseGet(transaction(), this::ownChanges);
    }

    /** The changes of an asynchronous call act at once. Only a subscription tells whether it has a reactive transaction. */
    private synchronized CacheTransaction ownChanges() {
        if (changes == null) {
            changes = isAsynchronous() ? new CacheTransaction() : CacheTransaction.collecting(null);
        }
        return changes;
    }

    /** Returns the changes that a reactive transaction must send again. */
    CacheTransaction joinReactive(long beganNanos) {
        oldestData = OptionalLong.of(DataAge.older(beganNanos, oldestData().orElse(beganNanos)));
        return ownChanges();
    }

    /** Sends the changes so far: before a load takes its stamp, before the body, and at the end. Returns null if there are none. */
    @Nullable CompletionStage<?> settleChanges() {
        var own = changes;
        if (own == null || own.size() == 0) {
            return null;
        }
        if (isAsynchronous()) {
            return asynchronous().afterWrites(own.settle());
        }
        var repeated = own.settle();
        if (!replaying) {
            Stages.await(repeated);
        }
        DatabaseWork.noteStep();
        return repeated;
    }

    CallSnapshots snapshots() {
        if (snapshots == null) {
            snapshots = new CallSnapshots(getArguments());
        }
        return snapshots;
    }

    /** Notes a cache that Spring has looked up for the current call. */
    static void resolved(Supplier<@Nullable ConcordSpringCache> cache) {
        var call = current();
        if (call != null) {
            call.resolved = cache;
        }
    }

    /** Returns a cache that can take snapshots of the result; null if the call stores none, or its caches are unknown. */
    @Nullable CachedResults storingCache() {
        if (misses != null && !misses.isEmpty()) {
            return misses.get(0).cache().results();
        }
        var cache = resolved != null && CachedMethod.hasCachePut(this) ? resolved.get() : null;
        return cache == null ? null : cache.results();
    }

    /** Returns the type of the values that Spring stores for this method. */
    Type resultType() {
        var target = getThis();
        if (target == null) {
            return getMethod().getGenericReturnType();
        }
        return aspect instanceof CacheAspectSupport
                ? ResultTypes.of(this, target.getClass())
                : ResultTypes.ofJsr107(getMethod(), target.getClass());
    }

    boolean isAsynchronous() {
        return aspect instanceof CacheAspectSupport && AsynchronousResult.isReturnedBy(getMethod());
    }

    void missed(Miss miss) {
        if (misses == null) {
            misses = new ArrayList<>(1);
        }
        misses.add(miss);
        oldestData();
        missedNanos = System.nanoTime();
    }

    /** A load ends with the body, or for an asynchronous method with its first put. */
    private void countLoad() {
        if (misses != null && missedNanos != 0) {
            misses.forEach(miss -> miss.cache().results().countLoad(missedNanos));
            missedNanos = 0;
        }
    }

    /** Returns the miss that a put may belong to, or null if the put is a change. */
    @Nullable Miss missOf(ConcordSpringCache cache, Object key) {
        puts++;
        countLoad();
        if (misses == null) {
            return null;
        }
        var own = misses.stream()
                .filter(miss -> miss.cache().equals(cache) && miss.key().equals(key))
                .findFirst();
        if (CachedMethod.hasCachePut(this)) {
            own.ifPresent(misses::remove);
            return own.orElse(null);
        }
        // For an asynchronous method, Spring reads only the first cache, and fills all.
        return own.orElse(misses.get(0));
    }

    @Override
    public Method getMethod() {
        return invocation.getMethod();
    }

    @Override
    public @Nullable Object[] getArguments() {
        return invocation.getArguments();
    }

    @Override
    public @Nullable Object getThis() {
        return invocation.getThis();
    }

    @Override
    public AccessibleObject getStaticPart() {
        return invocation.getStaticPart();
    }
}
