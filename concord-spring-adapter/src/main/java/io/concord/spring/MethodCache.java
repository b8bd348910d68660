package io.concord.spring;

import io.concord.cache.internal.Availability;
import io.concord.cache.internal.CommitSteps;
import io.concord.cache.internal.DatabaseSession;
import io.concord.cache.internal.KeptPuts;
import io.concord.cache.internal.LocalHits;
import io.concord.cache.internal.MethodTypes;
import io.concord.cache.internal.Refresh;
import io.concord.jcache.api.CacheTransaction;
import io.concord.jcache.api.CacheTransaction.Outcome;
import io.concord.jcache.api.CachedResults;
import io.concord.jcache.api.CallContext;
import io.concord.jcache.api.ConcordCache;
import io.concord.jcache.api.DerivedValue;
import io.concord.jcache.api.HitVerifier;
import io.concord.jcache.api.Outage;
import io.concord.jcache.api.RefusedException;
import io.concord.jcache.api.UndecodableException;
import io.concord.jcache.api.UnsupportedKeyException;
import io.concord.spi.Failures;
import java.lang.System.Logger.Level;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongBiFunction;
import javax.cache.integration.CacheWriterException;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.support.NullValue;

/** One cache of the client with its settings. They decide which failures a caller sees, and whether it waits for a write. */
final class MethodCache implements Availability.Policy, ObservedWait.Source, DatabaseSession.Source {
    private static final System.Logger LOG = System.getLogger(MethodCache.class.getName());
    final SkippedOperations unsupportedKeys;
    final SkippedOperations unstoredResults;
    final AtomicLong failuresAfterCommit = new AtomicLong();
    final ConcordCache<Object, Object> entries;
    final CacheSettings settings;
    final CachedResults results;

    /** Like {@link #results}, without the checks of {@code follow-database}. */
    final CachedResults stored;

    final boolean putAfterMissIsLoad;
    final boolean keepsPuts;
    final boolean refreshes;

    /** Null unless hits are verified. */
    final @Nullable HitVerifier verifier;

    /** Null unless the cache follows its database. */
    final @Nullable DatabaseFollower follower;

    /** Null without {@code preset=shared}. */
    final @Nullable MethodTypes types;

    private final String name;
    private final Availability availability;
    private final AtomicBoolean hasWarnedOfRollback = new AtomicBoolean();

    private final List<MethodCache> alone = List.of(this);

    private final TagResolver resolver;
    private final ObservedWait.Registry observations;
    private final @Nullable ToLongBiFunction<Object, Object> weigher;

    /** The application's code that a cache calls. */
    record Hooks(
            TagResolver resolver,
            @Nullable ToLongBiFunction<Object, Object> weigher,
            @Nullable DatabaseFollower follower,
            ObservedWait.Registry observations) {}

    MethodCache(ConcordCache<Object, Object> entries, CacheSettings settings, Outage outage, Hooks hooks) {
        this.name = entries.getName();
        this.availability =
                new Availability(name, entries.resultMode(settings.values(), settings.outageChoice()), outage);
        this.entries = entries;
        this.settings = settings;

        this.resolver = hooks.resolver();
        this.weigher = hooks.weigher();
        this.observations = hooks.observations();
        this.follower = settings.followDatabase() ? hooks.follower() : null;
        this.unsupportedKeys = new SkippedOperations("cache '" + name + "': a call is not cached", System::nanoTime);
        this.unstoredResults = new SkippedOperations("cache '" + name + "': a result is not cached", System::nanoTime);
        settings.staleMaxAge().ifPresent(entries::staleMaxAgeByDefault);
        this.stored = entries.results(this);
        this.keepsPuts = KeptPuts.in(stored);
        this.refreshes = stored instanceof Refresh.Source own && own.refreshes();
        this.verifier = settings.verify() > 0 ? stored.verifier() : null;
        this.types = keepsPuts ? entries.getCacheManager().unwrap(MethodTypes.class) : null;
        this.results = follower == null ? stored : followed(follower);
        this.putAfterMissIsLoad = results instanceof LocalHits.Source source && source.putAfterMissIsLoad();
        if (weigher != null
                && (stored.localState().isEmpty()
                        || settings.asAppliedBy(entries).eviction().maxBytes().orElse(0L) == 0)) {
            LOG.log(Level.WARNING, "the weigher of cache '" + name + "' needs values=local and a max-size");
        }
    }

    @Override
    public Availability availability() {
        return availability;
    }

    private CachedResults followed(DatabaseFollower own) {
        var state = stored.localState()
                .orElseThrow(
                        () -> new IllegalStateException(
                                "cache '" + name
                                        + "' has follow-database=true, which needs local values; set values=local or follow-database=false for it"));
        return new FollowedResults(stored, new FollowedValues(name, own, state, verifier), null);
    }

    /** Allocates nothing for the first cache of a call. */
    List<MethodCache> appendedTo(@Nullable List<MethodCache> earlier) {
        if (earlier == null) {
            return alone;
        }
        var all = new ArrayList<>(earlier);
        all.remove(this);
        all.add(this);
        return all;
    }

    /** @param call null for a direct use of the cache, whose context is that of its thread */
    CachedResults in(@Nullable CallContext call) {
        if (call != null) {
            return results.in(call);
        }
        var load = follower == null ? FollowedLoads.current() : null;
        if (load != null) {
            load.doubt("it uses cache '" + name + "', which does not follow the database");
        }
        return results;
    }

    /** See {@link Refresh.Source#claimRefresh}. */
    @Nullable Refresh claimRefresh(@Nullable CallContext call, Object key) {
        return refreshes ? Refresh.claim(call == null ? stored : stored.in(call), key) : null;
    }

    /** Call it for a direct put. The log tells once that a rollback has discarded one. */
    void watchDirectPut(boolean isDelayed) {
        var transaction = hasWarnedOfRollback.get() ? null : DatabaseWork.transaction();
        if (transaction == null || keepsPuts || (!isDelayed && (transaction.isReadOnly() || results.keepsEntries()))) {
            return;
        }
        transaction.atEnd(hasWarnedOfRollback, outcome -> {
            if (outcome != Outcome.COMMITTED && !hasWarnedOfRollback.getAndSet(true)) {
                LOG.log(
                        Level.WARNING,
                        "cache '" + name + "': a rollback has discarded a direct put."
                                + " If the value must stay, like a count of failed logins,"
                                + " set preset=shared for this cache"
                                + (isDelayed ? ", and do not make its cache manager transaction-aware" : ""));
            }
            return CompletableFuture.completedFuture(outcome);
        });
    }

    /** See {@link CachedResults#expectChange}. */
    void expectChange(CacheTransaction transaction, @Nullable Object key, boolean isCertain) {
        try {
            if (settings.awaitWrites() && results.isLocal()) {
                within(transaction).expectChange(key, isCertain);
            }
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "a change was not announced; the change itself will report the reason", e);
        }
    }

    private CachedResults within(CacheTransaction transaction) {
        return stored.in(new CallContext.Fixed(transaction, OptionalLong.empty(), null, false, false));
    }

    /** See {@link CommitSteps#evictAtEnd}. */
    void evictAtEnd(CacheTransaction transaction, @Nullable Object key) {
        if (within(transaction) instanceof CommitSteps steps) {
            steps.evictAtEnd(key);
        }
    }

    /** See {@link CommitSteps#whenReachable}. */
    CompletionStage<?> whenReachable() {
        return stored instanceof CommitSteps steps ? steps.whenReachable() : stored.whenReady();
    }

    boolean failsChangesInOutage() {
        return settings.awaitWrites() && availability.failsChanges();
    }

    @Override
    public @Nullable DatabaseSession session() {
        return DatabaseWork.session();
    }

    /** Waits for a recent stamp, so that a put does not take an old change for a race. */
    void refreshStamp() {
        if (settings.awaitWrites() && !keepsPuts) {
            results.refreshStamp().toCompletableFuture().join();
        }
    }

    @Override
    public @Nullable CacheTransaction transaction() {
        return DatabaseWork.transaction();
    }

    @Override
    public OptionalLong oldestData() {
        return DatabaseWork.oldestData();
    }

    @Override
    public @Nullable Type resultType() {
        return null;
    }

    @Override
    public boolean isLoading() {
        return LoadingThreads.isActive();
    }

    @Override
    public ObservedWait observedWait() {
        return settings.awaitWrites() ? observations.waitFor(name, results.isLocal()) : ObservedWait.NONE;
    }

    @Override
    public String keyPrefix() {
        return settings.keyPrefix();
    }

    @Override
    public Set<String> tags(Object key, Object value) {
        var all = new LinkedHashSet<>(settings.tags());
        var plain = DerivedValue.plain(value);
        all.addAll(resolver.tags(name, key, plain instanceof NullValue ? null : plain));
        return all;
    }

    @Override
    public OptionalLong weight(Object key, Object value) {
        return weigher == null
                ? OptionalLong.empty()
                : OptionalLong.of(value instanceof NullValue ? 1 : weigher.applyAsLong(key, value));
    }

    @Override
    public boolean isMiss(Throwable failure) {
        if (failure instanceof UnsupportedKeyException) {
            unsupportedKeys.record(failure);
            return true;
        }
        if (failure instanceof UndecodableException) {
            return settings.onIncompatibleValue() == Fallback.MISS;
        }
        return availability.toleratesRead(failure);
    }

    @Override
    public void notStored(Throwable failure) {
        if (!isMiss(failure)) {
            unstoredResults.record(failure);
        }
    }

    /** Returns a put that does not fail if the value could not be stored for such a cause, and the old value is gone. */
    CompletionStage<?> tolerating(CompletionStage<?> put, Class<? extends Throwable> causes) {
        return put.handle((done, failure) -> {
            if (failure != null) {
                var cause = Failures.cause(failure);
                if (keepsPuts || !causes.isInstance(cause) || concernsCaller(cause)) {
                    throw Stages.unchecked(cause);
                }
                notStored(cause);
            }
            return true;
        });
    }

    private static boolean concernsCaller(Throwable cause) {
        return Outage.isUnavailable(cause)
                || cause instanceof CacheWriterException
                || (cause instanceof RefusedException refused
                        && Set.of("forbidden", "unauthorized", "token-revoked").contains(refused.code()));
    }

    @Override
    public CompletionStage<?> atTransactionEnd(CompletionStage<?> write) {
        return awaited(write, false).exceptionally(failure -> {
            if (!availability.toleratesRead(failure)) {
                failedAfterCommit("an eviction", failure);
            }
            return false;
        });
    }

    void failedAfterCommit(String what, Throwable failure) {
        failuresAfterCommit.incrementAndGet();
        LOG.log(
                Level.WARNING,
                "cache '" + name + "': " + what
                        + " failed after its call or transaction had ended; the cache may hold an old value",
                Failures.cause(failure));
    }

    /**
     * Returns the stage that the caller of a write waits for. It completes with whether the write is known to have returned true.
     *
     * @param always whether to ignore {@link CacheSettings#awaitWrites}
     */
    CompletionStage<Boolean> awaited(CompletionStage<?> write, boolean always) {
        var waits = (always || settings.awaitWrites()) && !availability.skipsChanges();
        var ended = write.handle((result, failure) -> {
            if (failure != null && (!isMiss(Failures.cause(failure)) || availability.failsChange(failure))) {
                if (waits) {
                    throw Stages.unchecked(Failures.cause(failure));
                }
                if (!availability.note(failure)) {
                    unstoredResults.record(Failures.cause(failure));
                }
            }
            return result instanceof Boolean found && found;
        });
        return waits ? ended : CompletableFuture.completedFuture(false);
    }
}
