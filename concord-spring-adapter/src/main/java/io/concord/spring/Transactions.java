package io.concord.spring;

import io.concord.cache.internal.ChangedCaches;
import io.concord.jcache.api.CacheTransaction;
import io.concord.jcache.api.CacheTransaction.Outcome;
import io.concord.jcache.api.DataAge;
import io.concord.spring.internal.Rollbacks;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Gives each of Spring's transactions a {@link CacheTransaction} and the time of its start. Loaded only if spring-tx is present.
 *
 * <p>Inside a JTA transaction that it has not begun, Spring reports a commit when its own method returns. It reports the real end
 * later. The changes are then sent both times.
 */
final class Transactions implements TransactionSynchronization, ApplicationCallbacks.Own {
    static final boolean HAS_JTA =
            ClassUtils.isPresent("jakarta.transaction.Synchronization", Transactions.class.getClassLoader());

    private static final ThreadLocal<Transactions> CURRENT = new ThreadLocal<>();

    private static final ThreadLocal<Transactions> SUSPENDED = new ThreadLocal<>();

    /** When the thread last began or suspended a transaction. */
    private static final ThreadLocal<Long> SWITCHED = new ThreadLocal<>();

    private final long beganNanos;
    final EvictionWaits waits = new EvictionWaits();

    /** The transaction of another manager, whose connection stays in use during this one. */
    private @Nullable Transactions around;

    private List<Object> resourcesAtSuspension = List.of();

    /** Without an actual transaction, each statement commits by itself. */
    private final boolean atomic = TransactionSynchronizationManager.isActualTransactionActive();

    private final boolean readOnly = TransactionSynchronizationManager.isCurrentTransactionReadOnly();

    private @Nullable CacheTransaction changes;

    /** Gets the changes of the first reported commit, unless {@link JtaTransactions} does. */
    private @Nullable CacheTransaction repeated;

    /** Belongs to the method that has begun the transaction. */
    private @Nullable Consumer<Outcome> lastStep;

    private volatile boolean commitReported;
    private boolean isReported;
    private boolean completing;
    private boolean partlyRolledBack;
    private boolean isSending;

    private Transactions(long beganNanos) {
        this.beganNanos = beganNanos;
    }

    /** Notes that a transaction has just begun on this thread. */
    static void begun() {
        if (isManagedBySpring()) {
            long now = System.nanoTime();
            SWITCHED.set(now);
            var suspended = SUSPENDED.get();
            if (suspended != null && resources().anyMatch(suspended.resourcesAtSuspension::contains)) {
                register(suspended.beganNanos).around = suspended;
            } else {
                register(now).isReported = true;
            }
            CommitListeners.begun();
        }
    }

    /** Returns whether the thread's innermost transaction advice has begun the thread's transaction. */
    static boolean isNewOfAdvice() {
        try {
            return TransactionAspectSupport.currentTransactionStatus() instanceof DefaultTransactionStatus status
                    && status.isNewTransaction()
                    && status.isNewSynchronization();
        } catch (NoTransactionException e) {
            return false;
        }
    }

    /** Runs a step after the commit or rollback, and after all other work of the end. Its changes join the last batch. */
    void atEnd(Consumer<Outcome> step) {
        lastStep = step;
        changes();
    }

    /** Returns whether code of the application follows the commit that has just succeeded. */
    boolean hasApplicationCallbacks() {
        return waits.hasApplicationListeners()
                || (isManagedBySpring()
                        && ApplicationCallbacks.anyIn(TransactionSynchronizationManager.getSynchronizations()));
    }

    /** Runs a step after a commit, and reports the commit to the callbacks that it registers. Spring would skip them. */
    static void withNewCallbacks(Runnable step) {
        var known = Set.copyOf(TransactionSynchronizationManager.getSynchronizations());
        step.run();
        TransactionSynchronizationManager.getSynchronizations().stream()
                .filter(each -> !known.contains(each))
                .forEach(TransactionSynchronization::afterCommit);
    }

    /** Notes that the database commits or rolls back the thread's transaction now. */
    static void beforeEnd(ConfigurableTransactionManager manager, TransactionExecution transaction, boolean commits) {
        var current = CURRENT.get();
        if (current != null
                && transaction instanceof DefaultTransactionStatus status
                && status.isNewTransaction()
                && status.isNewSynchronization()) {
            current.waits.beforeEnd(manager, status, commits);
            if (!commits
                    && current.isReported
                    && current.changes != null
                    && current.changes.changes() instanceof ChangedCaches changed) {
                Rollbacks.ifNothingWritten(changed::keepLoads);
            }
        }
    }

    /** Runs the wait for a sent change: with the {@link EvictionWaits} of the thread's transaction if that is ending, or else now. */
    static void await(ObservedWait observed, boolean throwsFailure, Runnable wait) {
        var current = CURRENT.get();
        if (current == null || (current.commitReported && !current.isSending)) {
            observed.run(wait);
            return;
        }
        current.waits.add(observed, throwsFailure, wait);
        if (!current.isSending) {
            current.waits.runUnlessPostponed();
        }
    }

    private static Stream<Object> resources() {
        return TransactionSynchronizationManager.getResourceMap().values().stream()
                .filter(bound ->
                        bound instanceof ResourceHolderSupport holder && holder.isSynchronizedWithTransaction());
    }

    /** Returns whether work outside of the thread's transaction may have committed since it began, as with {@code REQUIRES_NEW}. */
    static boolean wasSuspended() {
        var start = start();
        var switched = SWITCHED.get();
        return start.isPresent() && switched != null && switched - start.getAsLong() > 0;
    }

    private static Transactions register(long beganNanos) {
        var begun = new Transactions(beganNanos);
        CURRENT.set(begun);
        TransactionSynchronizationManager.registerSynchronization(begun);
        return begun;
    }

    static Transactions ofThread() {
        var current = CURRENT.get();
        // After a commit within a JTA transaction, the thread's next method can come before the last callback.
        boolean isKnown = current != null
                && (!current.completing
                        || TransactionSynchronizationManager.getSynchronizations()
                                .contains(current));
        if (current != null && isKnown) {
            return current;
        }
        // Spring reports no start of a scope such as SUPPORTS. Without a connection or session, it has read nothing
        // yet.
        boolean isFresh = !TransactionSynchronizationManager.isActualTransactionActive()
                && TransactionSynchronizationManager.getResourceMap().isEmpty();
        return register(outerStart().orElseGet(isFresh ? System::nanoTime : DataAge::ofUnseenStart));
    }

    /** Returns the transaction of this thread; null if it has none. */
    static @Nullable CacheTransaction current() {
        var ending = CURRENT.get();
        if (ending != null && ending.changes != null && ending.changes.isEnding()) {
            return ending.changes;
        }
        if (isManagedBySpring()) {
            var current = ofThread();
            return current.commitReported ? outer() : current.changes();
        }
        var outer = outer();
        return outer == null && HAS_JTA && JtaTransactions.isRollbackOnly() ? CacheTransaction.failed() : outer;
    }

    /** Returns the {@link System#nanoTime} at which this thread's transaction began; empty if it has none. */
    static OptionalLong start() {
        return isManagedBySpring() ? OptionalLong.of(ofThread().beganNanos) : outerStart();
    }

    /** Returns whether the {@link #start} is no estimate. */
    static boolean hasReportedStart() {
        if (!isManagedBySpring()) {
            return false;
        }
        var current = ofThread();
        return current.isReported || current.around != null;
    }

    /** Returns false between Spring's transactional methods, even if the thread has a JTA transaction. */
    static boolean isManagedBySpring() {
        return TransactionSynchronizationManager.isSynchronizationActive();
    }

    private static @Nullable CacheTransaction outer() {
        var joined = HAS_JTA ? JtaTransactions.current() : null;
        return joined == null ? null : joined.changes;
    }

    private static OptionalLong outerStart() {
        var joined = HAS_JTA ? JtaTransactions.current() : null;
        return joined == null ? OptionalLong.empty() : OptionalLong.of(joined.beganNanos);
    }

    /** Joins the JTA transaction now, because JTA refuses that after an exception has marked it for rollback. */
    CacheTransaction changes() {
        if (changes == null) {
            var outer = around != null ? around.changes() : atomic ? outer() : null;
            repeated = outer == null ? new CacheTransaction() : null;
            changes = atomic ? CacheTransaction.collecting(outer == null ? repeated : outer) : new CacheTransaction();
            // A transaction whose start was not reported may be a part of one that writes.
            if (readOnly && (around != null ? around.changes().isReadOnly() : isReported || !atomic)) {
                changes.setReadOnly();
            }
            if (completing) {
                changes.beforeCommit();
            }
        }
        return changes;
    }

    /** Runs before the application's callbacks, which may read the caches. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void suspend() {
        CURRENT.remove();
        SUSPENDED.set(this);
        SWITCHED.set(System.nanoTime());
        resourcesAtSuspension = resources().toList();
    }

    @Override
    public void resume() {
        SUSPENDED.remove();
        CURRENT.set(this);
    }

    @Override
    public void savepointRollback(Object savepoint) {
        partlyRolledBack = true;
    }

    /** A failure rolls the transaction back. */
    @Override
    public void beforeCommit(boolean readOnly) {
        var announcements = atomic && !readOnly ? CommitListeners.beforeCommit() : List.<Runnable>of();
        completing = true;
        if (changes != null) {
            ObservedWait.beforeCommit(changes).run(changes::beforeCommit);
            CommitListeners.announce(changes);
        }
        announcements.forEach(Runnable::run);
    }

    @Override
    public void beforeCompletion() {
        completing = true;
    }

    @Override
    public void afterCommit() {
        completing = true;
        var due = commitReported ? repeated : changes;
        commitReported = true;
        end(due, STATUS_COMMITTED);
    }

    /** Spring calls only this method if the first change of a cache came from another callback after the commit. */
    @Override
    public void afterCompletion(int status) {
        completing = true;
        Rollbacks.ifNothingWritten(null);
        try {
            if (!commitReported) {
                end(changes, status);
            } else if (status != STATUS_COMMITTED) {
                end(repeated, STATUS_UNKNOWN);
            }
        } finally {
            waits.afterCompletion();
            DataAge.noteEnd();
            if (equals(CURRENT.get())) {
                CURRENT.remove();
            }
        }
    }

    private void end(@Nullable CacheTransaction due, int status) {
        try {
            if (due != null) {
                send(due, status);
            }
        } finally {
            waits.runUnlessPostponed();
        }
    }

    /** An outer transaction repeats the changes, but not the step. */
    private CompletionStage<?> runLastStep(Outcome outcome) {
        var step = lastStep;
        lastStep = null;
        if (step != null) {
            step.accept(outcome);
        }
        return CompletableFuture.completedFuture(outcome);
    }

    private void send(CacheTransaction due, int status) {
        var outcome = switch (status) {
            case STATUS_COMMITTED -> partlyRolledBack ? Outcome.UNKNOWN : Outcome.COMMITTED;
            case STATUS_ROLLED_BACK -> atomic ? Outcome.ROLLED_BACK : Outcome.UNKNOWN;
            default -> Outcome.UNKNOWN;
        };
        if (lastStep != null) {
            due.atEnd(this, how -> runLastStep(status == STATUS_COMMITTED ? Outcome.COMMITTED : how));
        }
        var before = CURRENT.get();
        CURRENT.set(this);
        isSending = true;
        try {
            var observed = ObservedWait.of(due);
            var sent = due.end(outcome, CompletableFuture::join).toCompletableFuture();
            if (!sent.isDone() || sent.isCompletedExceptionally() || !observed.equals(ObservedWait.NONE)) {
                waits.add(observed, false, () -> Stages.join(sent));
            }
        } finally {
            isSending = false;
            CURRENT.set(before);
        }
    }
}
