package io.concord.spring;

import io.concord.jcache.api.CacheTransaction;
import io.concord.jcache.api.CallContext;
import io.concord.jcache.api.DataAge;
import io.concord.jcache.api.Outage;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.util.ObjectUtils;

/**
 * One call of a method with cache annotations. It is current on a thread while Spring's cache interceptor works for it there, and
 * not while the method's body runs. This lets a cache tell the put of a load from a {@code @CachePut}.
 */
class MethodCall implements MethodInvocation, CallContext, FollowedResults.Call {
    private static final ThreadLocal<@Nullable MethodCall> CURRENT = new ThreadLocal<>();

    /** Half the life of an announcement. */
    private static final long ANNOUNCED_NANOS_MAX = TimeUnit.SECONDS.toNanos(25);

    final CachedMethod.Source source;
    private final MethodInvocation invocation;
    private final Thread caller = Thread.currentThread();

    // The steps of a call follow each other, even if they change threads.
    /** The changes of a call without a transaction. */
    volatile @Nullable CacheTransaction changes;

    volatile @Nullable OptionalLong oldestData;
    private @Nullable CachedMethod method;
    private @Nullable List<Miss> misses;
    private OptionalLong bodyBegan = OptionalLong.empty();
    private boolean replaying;
    private @Nullable DelayedPuts delayed;
    private @Nullable CallSnapshots snapshots;
    private boolean hasReturned;
    private @Nullable Object returned;
    private @Nullable Supplier<@Nullable MethodCache> resolved;

    /** The caches that Spring has looked up before the last one. */
    private @Nullable List<Supplier<@Nullable MethodCache>> resolvedEarlier;

    private int puts;
    private int missCount;

    /** Whether Spring's caches came from Concord's manager during this call. */
    private boolean hasAskedManager;

    /** The hit that this call runs its method for. */
    private volatile @Nullable HitCheck check;

    /** The tables of the result, if a cache follows them. */
    private volatile DatabaseFollower.@Nullable Basis basis;

    /** Whether the body has run or a cache that follows its database has answered, so that a load around this call knows the tables. */
    private boolean hasKnownSource;

    /** When the changes were last announced; 0 for never. */
    private long announcedNanos;

    /** When the last read missed; 0 once the load is counted. */
    private long missedNanos;

    /** A read of this call that returned no value. The snapshot is that of the key. */
    record Miss(MethodCache cache, Object key, Supplier<@Nullable Object> snapshot, long stamp) {}

    MethodCall(MethodInvocation invocation, CachedMethod.Source source) {
        this.invocation = invocation;
        this.source = source;
    }

    static @Nullable MethodCall current() {
        return CURRENT.get();
    }

    /** Makes a call current, and returns the one before. */
    private static @Nullable MethodCall enter(@Nullable MethodCall call) {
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

    /** Notes a cache that Spring has looked up for the current call. */
    static void resolved(Supplier<@Nullable MethodCache> cache) {
        var call = current();
        if (call != null) {
            call.hasAskedManager = true;
            call.add(cache);
        }
    }

    /** Notes a cache whose name Spring reads. That also shows the caches that a manager of the application has kept from earlier calls. */
    static void named(MethodCache cache) {
        var call = current();
        if (call != null && !call.hasAskedManager) {
            call.add(() -> cache);
        }
    }

    private void add(Supplier<@Nullable MethodCache> cache) {
        if (resolved != null) {
            resolvedEarlier = resolvedEarlier == null ? new ArrayList<>(2) : resolvedEarlier;
            resolvedEarlier.add(resolved);
        }
        resolved = cache;
    }

    /** Returns Concord's caches among those of the method's operations. */
    final List<MethodCache> resolvedCaches() {
        return Stream.concat(Stream.ofNullable(resolvedEarlier).flatMap(List::stream), Stream.ofNullable(resolved))
                .map(Supplier::get)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /** Runs Spring's interceptor. */
    @Nullable Object intercept(MethodInterceptor interceptor) throws Throwable {
        var before = enter(this);
        try {
            var result = interceptor.invoke(this);
            // Spring puts no result that 'unless' refuses. A decorator may store the others in another form.
            if (hasReturned
                    && check != null
                    && (ObjectUtils.unwrapOptional(returned) == null || !method().mayHaveDecorator())) {
                check.compare(name(), ObjectUtils.unwrapOptional(returned));
            }
            return result;
        } catch (Throwable e) {
            if (!hasReturned && check != null) {
                check.failed(name(), e);
            }
            if (hasReturned && Outage.isTemporary(e)) {
                replay(interceptor, e);
            }
            throw e;
        } finally {
            CURRENT.set(before);
            var around = hasKnownSource ? null : FollowedLoads.current();
            if (around != null) {
                around.doubt("it calls " + name() + ", whose cache does not follow the database");
            }
            afterInterceptor();
        }
    }

    @Override
    public final void followedHit() {
        hasKnownSource = true;
    }

    /** Returns a loaded value in the form that a cache stores. */
    final Object toStore(MethodCache cache, Object value) {
        var known = basis;
        return cache.follower == null || known == null ? value : new FollowedValues.Followed(value, known);
    }

    void afterInterceptor() {
        afterPuts();
        settleChanges();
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

    /** Runs the body of the method. */
    @Override
    public @Nullable Object proceed() throws Throwable {
        if (replaying) {
            return returned;
        }
        settleChanges();
        try {
            returned = runBody();
            hasReturned = true;
            return returned;
        } finally {
            countLoad();
            beforePuts(ObjectUtils.unwrapOptional(returned));
        }
    }

    /** The annotations of JSR-107 are not among the operations. Those that load have missed by now. */
    private boolean changesAfterBody() {
        return DatabaseWork.HAS_TRANSACTIONS
                && (!method().onlyLoads || (misses == null && !(source.aspect() instanceof CacheAspectSupport)));
    }

    /**
     * Only the method's own transaction is followed by the changes at once. After another one, the body may run for long, or fail. So
     * its values stay in use, unless this instance dies.
     */
    private void announceChanges(@Nullable String transaction) {
        long now = System.nanoTime();
        boolean isOwn = transaction != null
                && transaction.endsWith("." + getMethod().getName())
                && announcedNanos == 0
                && !source.isAsynchronous(getMethod());
        if (announcedNanos != 0 && now - announcedNanos < ANNOUNCED_NANOS_MAX) {
            return;
        }
        announcedNanos = now;
        var caches = resolvedCaches().stream()
                .filter(cache -> cache.results.isLocal())
                .toList();
        for (var change : caches.isEmpty() ? List.<ForeseenChange>of() : method().changesAfterBody()) {
            var key = change.key(method().specific, this);
            boolean isCertain =
                    isOwn && !change.isConditional() && (key != null || change.keys() == ForeseenChange.Keys.ALL);
            caches.stream()
                    .filter(cache -> change.concerns(cache.entries.getName()))
                    .forEach(cache -> cache.expectChange(ownChanges(), key, isCertain));
        }
        Forecast.await(ownChanges().announce());
    }

    final @Nullable Object runBody() throws Throwable {
        if (misses == null) {
            beginChange();
        }
        var before = enter(null);
        try {
            hasKnownSource = true;
            Forecast.Body body = storesResult() ? () -> LoadingThreads.during(this::load) : invocation::proceed;
            return changesAfterBody() ? Forecast.during(this::announceChanges, body) : body.run();
        } finally {
            CURRENT.set(before);
        }
    }

    private @Nullable Object load() throws Throwable {
        for (var miss : Objects.requireNonNullElse(misses, List.<Miss>of())) {
            var follower = miss.cache().follower;
            if (follower != null) {
                return FollowedLoads.record(
                        follower, source.isAsynchronous(getMethod()), invocation::proceed, ended -> basis = ended);
            }
        }
        return invocation.proceed();
    }

    /** Notes the time from which a change of the key by others keeps this call's put from being stored. */
    private void beginChange() {
        var cache = oldestData().isEmpty() && mayBlock() ? storingCache() : null;
        if (cache != null) {
            cache.refreshStamp();
        }
        bodyBegan = OptionalLong.of(System.nanoTime());
    }

    boolean mayBlock() {
        return true;
    }

    /** Returns the {@link System#nanoTime} from which the value of a put dates; empty before the body. */
    final OptionalLong ageOfPut() {
        return bodyBegan.isEmpty() ? bodyBegan : DataAge.older(bodyBegan.getAsLong(), oldestData());
    }

    /** Remembers the answer for the caller's thread, because a result can complete on another one. */
    @Override
    public final OptionalLong oldestData() {
        var known = oldestData;
        if (known == null) {
            known = isOnCallersThread() ? DatabaseWork.oldestData() : OptionalLong.empty();
            oldestData = known;
        }
        return known;
    }

    /** Returns the transaction of the call; without one, the call's own changes. Null if it has none so far. */
    @Override
    public @Nullable CacheTransaction transaction() {
        var transaction = DatabaseWork.transaction();
        return transaction != null ? transaction : changes;
    }

    /** Returns the call's own changes, which it sends at its end. */
    final CacheTransaction ownChanges() {
        var own = changes;
        if (own == null) {
            own = CacheTransaction.collecting(null);
            changes = own;
        }
        return own;
    }

    /** Like {@link #transaction}, for a change. */
    final CacheTransaction transactionOfChange() {
        var transaction = transaction();
        return transaction != null ? transaction : ownChanges();
    }

    @Override
    public final Type resultType() {
        return method().resultType;
    }

    @Override
    public final boolean isLoading() {
        return LoadingThreads.isActive();
    }

    /** Sends the changes so far: before a load takes its stamp, before the body, and at the end. */
    void settleChanges() {
        var own = changes;
        if (own != null && own.size() > 0) {
            awaitWrite(own.settle().thenApply(repeated -> false), Runnable::run, failure -> {});
            DatabaseWork.noteStep();
        }
    }

    /** Lets the caller wait for a write. Returns whether it is known to have found an entry. */
    boolean awaitWrite(CompletionStage<Boolean> write, Executor executor, Consumer<RuntimeException> failed) {
        return !replaying && Stages.await(write);
    }

    final boolean isReplaying() {
        return replaying;
    }

    /** Marks the beginning of the puts, which a decorator may delay until the caller's commit. */
    final void beforePuts(@Nullable Object value) {
        if (DatabaseWork.HAS_TRANSACTIONS && isOnCallersThread() && (misses != null || method().hasCachePut)) {
            delayed = DelayedPuts.begin(value);
        }
    }

    final void afterPuts() {
        var begun = delayed;
        if (begun == null || !isOnCallersThread()) {
            return;
        }
        delayed = null;
        if (misses == null || puts < misses.size() || method().hasCachePut) {
            var cache = storingCache();
            if (cache != null && begun.value != null) {
                snapshots().ofResult(cache.results, begun.value);
            }
            begun.end(() -> {
                var before = enter(this);
                return () -> {
                    enter(before);
                    settleChanges();
                };
            });
        }
    }

    final boolean isOnCallersThread() {
        return Thread.currentThread() == caller;
    }

    /** Looks the method up on first use, because a local hit does not need it. */
    final CachedMethod method() {
        if (method == null) {
            method = source.of(getMethod(), getThis());
        }
        return method;
    }

    final boolean storesResult() {
        return misses != null || method().isSync || method().hasCachePut;
    }

    final CallSnapshots snapshots() {
        if (snapshots == null) {
            snapshots = new CallSnapshots(getArguments());
        }
        return snapshots;
    }

    /** Returns a cache that gets the result; null if the call stores none, or its caches are unknown. */
    final @Nullable MethodCache storingCache() {
        if (misses != null && !misses.isEmpty()) {
            return misses.get(0).cache();
        }
        return resolved != null && method().hasCachePut ? resolved.get() : null;
    }

    final void missed(MethodCache cache, Object key, Supplier<@Nullable Object> snapshot) {
        if (misses == null) {
            misses = new ArrayList<>(1);
        }
        missCount++;
        misses.add(new Miss(cache, key, snapshot, cache.results.stamp()));
        oldestData();
        missedNanos = System.nanoTime();
    }

    /** Call it before a read. The result gets the stored value, and returns null instead if the method must verify it. */
    final UnaryOperator<@Nullable Object> verifying(MethodCache cache, Object key) {
        if (check != null) {
            return ofFurtherCache -> null;
        }
        var sampled = cache.verifier != null && method().onlyLoads ? HitCheck.sample(cache, key, this) : null;
        return sampled == null
                ? found -> found
                : found -> {
                    if (!sampled.found(found)) {
                        return found;
                    }
                    check = sampled;
                    return null;
                };
    }

    final @Nullable HitCheck check() {
        return check;
    }

    /** Compares the value of a put if it belongs to a verified hit. Returns whether it does. */
    final boolean verifies(MethodCache cache, Object key, @Nullable Object value) {
        var own = check;
        if (own == null || !own.isOf(cache, key)) {
            return false;
        }
        own.compare(name(), value);
        return true;
    }

    final String name() {
        return method().specific.getDeclaringClass().getSimpleName() + "."
                + getMethod().getName();
    }

    /** A load ends with the body, or for an asynchronous method with its first put. */
    private void countLoad() {
        if (misses != null && missedNanos != 0) {
            misses.forEach(miss -> miss.cache().results.countLoad(missedNanos));
            missedNanos = 0;
        }
    }

    /** Returns whether the put that belongs to a miss is certainly a load. */
    final boolean isLoad(@Nullable Object value) {
        return !method().hasCachePut
                || (!method().mayHaveDecorator() && method().loadCondition.holds(missCount, getArguments(), value));
    }

    /** Returns the miss that a put may belong to, or null if the put is a change. */
    final @Nullable Miss missOf(MethodCache cache, Object key) {
        puts++;
        countLoad();
        if (misses == null) {
            return null;
        }
        var own = misses.stream()
                .filter(miss -> miss.cache().equals(cache) && miss.key().equals(key))
                .findFirst();
        if (method().hasCachePut) {
            own.ifPresent(misses::remove);
            return own.orElse(null);
        }
        // For an asynchronous method, Spring reads only the first cache, and fills all.
        return own.orElse(misses.get(0));
    }

    @Override
    public final Method getMethod() {
        return invocation.getMethod();
    }

    @Override
    public final @Nullable Object[] getArguments() {
        return invocation.getArguments();
    }

    @Override
    public final @Nullable Object getThis() {
        return invocation.getThis();
    }

    @Override
    public final AccessibleObject getStaticPart() {
        return invocation.getStaticPart();
    }
}
