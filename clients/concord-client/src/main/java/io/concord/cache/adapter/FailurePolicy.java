package io.concord.cache.adapter;

import io.concord.cache.backend.Stages;
import io.concord.jcache.api.Outage;
import io.concord.jcache.api.RefusedException;
import io.concord.jcache.api.ResultMode;
import io.concord.jcache.api.UndecodableException;
import io.concord.jcache.api.UnsupportedKeyException;
import io.concord.spi.Failures;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongBiFunction;
import javax.cache.integration.CacheWriterException;
import org.jspecify.annotations.Nullable;

/**
 * Decides which failures of one cache reach the application, and whether a caller waits for a write. It counts and logs the other
 * failures. All adapters use this class; a subclass adds only the context of its calls. Thread-safe.
 */
public class FailurePolicy implements Availability.Policy {
    private static final Set<String> DENIALS = Set.of("forbidden", "unauthorized", "token-revoked");

    /** Applications configure the loggers of their adapter. */
    private final System.Logger log = System.getLogger(
            getClass() == FailurePolicy.class
                    ? "io.concord.cache.internal.FailurePolicy"
                    : getClass().getName());

    private final String subject;
    private final Availability availability;
    private final Options options;
    private final SkippedOperations unsupportedKeys;
    private final SkippedOperations unstoredResults;
    private final Map<String, SkippedOperations> byConsequence = new ConcurrentHashMap<>();
    private final AtomicLong failuresAfterCommit = new AtomicLong();

    /** The failures that the application does not get. Outages follow {@code on-unavailable} instead. */
    public enum Tolerance {
        UNSUPPORTED_KEYS,
        UNSUPPORTED_KEYS_AND_UNDECODABLE_VALUES,
        ALL
    }

    /**
     * The differences between the adapters.
     *
     * @param kind the word for a cache in warnings
     * @param weigher null to estimate the bytes of each value
     */
    public record Options(
            String kind,
            Tolerance tolerance,
            boolean awaitsWrites,
            @Nullable ToLongBiFunction<Object, Object> weigher) {
        public static Options usual(@Nullable ToLongBiFunction<Object, Object> weigher) {
            return new Options("cache", Tolerance.UNSUPPORTED_KEYS_AND_UNDECODABLE_VALUES, true, weigher);
        }
    }

    public FailurePolicy(String name, ResultMode mode, Outage outage, Options options) {
        this.subject = options.kind() + " '" + name + "'";
        this.availability = new Availability(name, mode, outage);
        this.options = options;
        this.unsupportedKeys = skipped("a call is not cached");
        this.unstoredResults = skipped("a result is not cached");
    }

    private SkippedOperations skipped(String consequence) {
        return byConsequence.computeIfAbsent(
                consequence, first -> new SkippedOperations(log, subject + ": " + consequence, System::nanoTime));
    }

    @Override
    public final Availability availability() {
        return availability;
    }

    @Override
    public boolean isLoading() {
        return LoadingThreads.isActive();
    }

    @Override
    public OptionalLong weight(Object key, Object value) {
        var weigher = options.weigher();
        return weigher == null ? OptionalLong.empty() : OptionalLong.of(weigher.applyAsLong(key, value));
    }

    @Override
    public final boolean isMiss(Throwable failure) {
        return isExpected(failure) || (toleratesAny(failure) && tolerates("a read has failed", failure));
    }

    /** Returns whether a failure belongs to the normal life of a cache, so that a call goes on without it. */
    private boolean isExpected(Throwable failure) {
        var cause = Failures.cause(failure);
        if (cause instanceof UnsupportedKeyException) {
            unsupportedKeys.record(cause);
            return true;
        }
        return cause instanceof UndecodableException
                ? options.tolerance() == Tolerance.UNSUPPORTED_KEYS_AND_UNDECODABLE_VALUES
                : availability.toleratesRead(cause);
    }

    private boolean toleratesAny(Throwable failure) {
        return options.tolerance() == Tolerance.ALL && !Outage.isTemporary(failure);
    }

    /** Logs a failure with its consequence, unless it is that of an outage. Returns whether the application may continue. */
    public final boolean tolerates(String consequence, Throwable failure) {
        if (availability.note(failure)) {
            return availability.toleratesRead(failure);
        }
        skipped(consequence).record(Failures.cause(failure));
        return true;
    }

    @Override
    public final void notStored(Throwable failure) {
        if (!isExpected(failure)) {
            unstoredResults.record(Failures.cause(failure));
        }
    }

    /** Waits for a step of a read, also on an interrupted thread. Returns null after a failure that counts as a miss. */
    public final <T> @Nullable T awaitRead(CompletionStage<T> step) {
        return join(step.handle((result, failure) -> {
            if (failure != null && !isMiss(failure)) {
                throw new CompletionException(Failures.cause(failure));
            }
            return result;
        }));
    }

    /** Waits for a write as {@link #awaited} says, also on an interrupted thread. */
    public final void await(CompletionStage<?> write) {
        join(awaited(write, false));
    }

    /**
     * Returns the stage that the caller of a write waits for. It completes with whether the write is known to have returned true. The
     * engine resends a write that an outage has stopped.
     *
     * @param always whether to wait even without {@link Options#awaitsWrites}
     */
    public final CompletionStage<Boolean> awaited(CompletionStage<?> write, boolean always) {
        boolean waits = (always || options.awaitsWrites()) && !availability.skipsChanges();
        var ended = write.handle((result, failure) -> {
            if (failure != null && toleratesAny(failure)) {
                tolerates("an eviction has failed", failure);
            } else if (failure != null && (!isExpected(failure) || availability.failsChange(failure))) {
                if (waits) {
                    throw new CompletionException(Failures.cause(failure));
                }
                if (!availability.note(failure)) {
                    unstoredResults.record(Failures.cause(failure));
                }
            }
            return result instanceof Boolean found && found;
        });
        return waits ? ended : CompletableFuture.completedFuture(false);
    }

    /**
     * Returns a put that does not fail if its value cannot be stored for one of these causes. The engine has then removed the old value.
     * With {@code preset=shared}, an earlier put stays, so each failure reaches the caller.
     */
    public final CompletionStage<?> tolerating(
            EngineCache cache, CompletionStage<?> put, Class<? extends Throwable> causes) {
        return put.handle((done, failure) -> {
            if (failure != null) {
                var cause = Failures.cause(failure);
                if (cache.hasSharedPreset() || !causes.isInstance(cause) || concernsCaller(cause)) {
                    throw new CompletionException(cause);
                }
                notStored(cause);
            }
            return true;
        });
    }

    private static boolean concernsCaller(Throwable cause) {
        return Outage.isUnavailable(cause)
                || cause instanceof CacheWriterException
                || (cause instanceof RefusedException refused && DENIALS.contains(refused.code()));
    }

    /** Never fails, because the database may have committed. */
    @Override
    public final CompletionStage<?> atTransactionEnd(CompletionStage<?> write) {
        return awaited(write, false).exceptionally(failure -> {
            if (!availability.toleratesRead(failure)) {
                failedAfterCommit("an eviction", failure);
            }
            return false;
        });
    }

    /** Counts and logs a failure that no caller can get any more. */
    public final void failedAfterCommit(String what, Throwable failure) {
        failuresAfterCommit.incrementAndGet();
        log.log(
                Level.WARNING,
                subject + ": " + what
                        + " failed after its call or transaction had ended; the cache may hold a stale value",
                Failures.cause(failure));
    }

    /** Sends the last evictions before a cache closes. Never fails. */
    public final CompletableFuture<?> flush(EngineCache cache) {
        return Stages.of(() -> cache.flush().thenApply(done -> true)).exceptionally(failure -> {
            log.log(
                    Level.WARNING,
                    "Some evictions did not reach the cluster before the stop; clear the " + subject,
                    Failures.cause(failure));
            return false;
        });
    }

    public final long unsupportedKeys() {
        return unsupportedKeys.count();
    }

    public final long unstoredResults() {
        return unstoredResults.count();
    }

    public final long failuresAfterCommit() {
        return failuresAfterCommit.get();
    }

    private static <T extends @Nullable Object> T join(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw Failures.cause(e) instanceof RuntimeException cause ? cause : e;
        }
    }
}
