package io.concord.cache;

import io.concord.cache.WritePlan.AfterRollback;
import io.concord.cache.WritePlan.Request;
import io.concord.cache.WritePlan.Timing;
import io.concord.cache.backend.Retention;
import java.util.Set;

/**
 * Decides what a write does: its request, when that is sent, who sees the change, and what a rollback does. It has no state, and sends
 * nothing. {@link TransactionalCall} carries out the plan, and the scripts of {@code WriteScriptTest} show the resulting messages.
 *
 * <p>The first matching row of a write applies. A cache <i>has copies</i> with {@link Retention#NONE}. A put <i>acts at once</i> as {@link
 * Retention#putsActAtOnce} says.
 *
 * <pre>
 * write               if                                        request      timing          after a rollback
 * ------------------- ----------------------------------------- ------------ --------------- -----------------------------
 * eviction, clear     it can wait (1)                           EVICT        AROUND_COMMIT   EVICT
 *                     preset=shared, the transaction is ending  EVICT        AFTER_COMMIT    SKIP
 *                     otherwise                                 EVICT        NOW_AND_AT_END  EVICT copies, else SKIP
 * spelling of a put   the outermost transaction has committed   EVICT        ONCE
 *                     otherwise                                 as an eviction
 * eviction at the end always                                    EVICT        AT_END          EVICT copies, else SKIP
 * eviction in doubt   copies, or shared loads beside puts       as an eviction at the end
 *                     otherwise                                 NONE
 * precaution          local copies                              as an eviction at the end
 *                     otherwise                                 NONE
 * put without an age  no transaction                            PLAIN_PUT    NOW_AND_AT_END
 *                     otherwise                                 as a put
 * put                 it acts at once                           PLAIN_PUT    ONCE            STORE
 *                     the transaction has failed                as an eviction
 *                     the cache has a writer                    PLAIN_PUT    NOW_AND_AT_END  EVICT
 *                     it can wait (1)                           CHECKED_PUT  AROUND_COMMIT   EVICT copies and local values,
 *                                                                                            else SKIP (2)
 *                     otherwise                                 CHECKED_PUT  NOW_AND_AT_END  EVICT (2)
 * put after a miss    it acts at once, the transaction has      as a put
 *                     failed or has changed the key, or it is
 *                     a direct local put in a transaction
 *                     otherwise                                 FILL         ONCE            EVICT
 * putIfAbsent         it acts at once                           CREATE       ONCE            STORE
 *                     otherwise                                 CREATE       ONCE            EVICT
 * local result        the transaction is suspended              as an eviction
 *                     otherwise                                 as a put
 * shared result       no transaction, or it has failed          NONE
 *                     its method's eviction is waiting          as the last two rows of a put
 *                     otherwise                                 CHECKED_PUT  AT_END          EVICT
 * </pre>
 *
 * <ol>
 *   <li>A change can wait if its transaction collects changes and is not suspended, the adapter allows a delay, and the cache has neither
 *       a writer nor {@code preset=shared}.
 *   <li>The put of a read-only transaction has {@code STORE}, because its value has no uncommitted data.
 * </ol>
 *
 * <p>Until its end, the transaction does not use the cache's entry of a key that it has evicted, or has put with a check.
 */
final class WriteRules {
    private static final WritePlan NOTHING = once(Request.NONE, AfterRollback.SKIP);

    private WriteRules() {}

    enum Write {
        /** Removes one key, or clears a whole cache. */
        EVICTION,
        /** Removes one of the {@link OtherSpellings} of a key that is put. */
        SPELLING_OF_PUT,
        /** Repeats an eviction that has preceded the transaction. */
        EVICTION_AT_END,
        /** Stands for a change whose commit may have happened. */
        EVICTION_IN_DOUBT,
        /** Stands for a change that the framework makes too late or not at all, or whose key is unknown. */
        PRECAUTION,
        PUT,
        PUT_WITHOUT_AGE,
        /** A put that can be a slow load or a change. */
        PUT_AFTER_MISS,
        PUT_IF_ABSENT,
        /** Stores the result of a method that has evicted its key. */
        RESULT
    }

    /** @param hasDirectPuts whether the application makes the puts itself, and not through an annotation */
    record Cache(Retention retention, boolean isLocal, boolean hasWriter, boolean hasDirectPuts) {
        boolean putsActAtOnce() {
            return retention.putsActAtOnce(hasDirectPuts);
        }
    }

    /** The facts about a write's transaction. A write without a transaction has none. */
    enum Fact {
        EXISTS,
        /** Other callers can still load the data from before its changes. */
        ISOLATES,
        /** Its changes wait for its next batch. */
        DEFERS,
        /** The adapter needs this write at once. */
        FORBIDS_DELAY,
        /** The thread has suspended it, so a change can belong to work that has committed. */
        SUSPENDED,
        READ_ONLY,
        /** It may have written, and has ended without a commit. */
        FAILED,
        /** The database has ended it, and its last batch is still to come. */
        ENDING,
        /** It is ending, and no transaction around it is open. */
        OUTERMOST_ENDING,
        HAS_CHANGED_KEY
    }

    static WritePlan decide(Write write, Cache cache, Set<Fact> transaction) {
        return switch (write) {
            case EVICTION -> eviction(cache, transaction);
            case SPELLING_OF_PUT ->
                transaction.contains(Fact.OUTERMOST_ENDING)
                        ? once(Request.EVICT, AfterRollback.SKIP)
                        : eviction(cache, transaction);
            case EVICTION_AT_END -> evictionAtEnd(cache);
            case EVICTION_IN_DOUBT ->
                cache.retention.evictsInDoubt() || cache.retention.sparesPuts() ? evictionAtEnd(cache) : NOTHING;
            case PRECAUTION -> cache.isLocal && cache.retention.evictsInDoubt() ? evictionAtEnd(cache) : NOTHING;
            case PUT_WITHOUT_AGE -> transaction.contains(Fact.EXISTS) ? put(cache, transaction) : repeatedPlainPut();
            case PUT -> put(cache, transaction);
            case PUT_AFTER_MISS -> putAfterMiss(cache, transaction);
            case PUT_IF_ABSENT ->
                once(Request.CREATE, cache.putsActAtOnce() ? AfterRollback.STORE : AfterRollback.EVICT);
            case RESULT -> cache.isLocal ? localResult(cache, transaction) : sharedResult(cache, transaction);
        };
    }

    private static WritePlan once(Request request, AfterRollback afterRollback) {
        return new WritePlan(request, Timing.ONCE, false, afterRollback, afterRollback == AfterRollback.EVICT);
    }

    private static boolean canWait(Cache cache, Set<Fact> transaction) {
        return transaction.contains(Fact.DEFERS)
                && !transaction.contains(Fact.FORBIDS_DELAY)
                && (transaction.contains(Fact.ENDING) || !transaction.contains(Fact.SUSPENDED))
                && !cache.hasWriter
                && !cache.retention.evictionsActAtOnce();
    }

    /** After a rollback, only a cache of copies still evicts the key, because it loses no data by that. */
    private static AfterRollback evictCopies(Cache cache) {
        return cache.retention.evictsInDoubt() ? AfterRollback.EVICT : AfterRollback.SKIP;
    }

    private static WritePlan eviction(Cache cache, Set<Fact> transaction) {
        boolean isPrivate = transaction.contains(Fact.ISOLATES);
        if (canWait(cache, transaction)) {
            return new WritePlan(Request.EVICT, Timing.AROUND_COMMIT, isPrivate, AfterRollback.EVICT, false);
        }
        boolean followsCommit = cache.retention.evictionsActAtOnce() && transaction.contains(Fact.ENDING);
        var timing = followsCommit ? Timing.AFTER_COMMIT : Timing.NOW_AND_AT_END;
        return new WritePlan(Request.EVICT, timing, isPrivate, evictCopies(cache), false);
    }

    private static WritePlan evictionAtEnd(Cache cache) {
        return WritePlan.atEnd(Request.EVICT, true, evictCopies(cache));
    }

    private static WritePlan put(Cache cache, Set<Fact> transaction) {
        if (cache.putsActAtOnce()) {
            return once(Request.PLAIN_PUT, AfterRollback.STORE);
        }
        if (transaction.contains(Fact.FAILED)) {
            return eviction(cache, transaction);
        }
        return cache.hasWriter
                ? repeatedPlainPut()
                : checkedPut(cache, transaction, transaction.contains(Fact.READ_ONLY));
    }

    private static WritePlan repeatedPlainPut() {
        return new WritePlan(Request.PLAIN_PUT, Timing.NOW_AND_AT_END, false, AfterRollback.EVICT, false);
    }

    private static WritePlan checkedPut(Cache cache, Set<Fact> transaction, boolean outlastsRollback) {
        boolean waits = canWait(cache, transaction);
        // A local put can have the cached object itself, which the transaction has changed.
        var undo = waits && !cache.isLocal ? evictCopies(cache) : AfterRollback.EVICT;
        return new WritePlan(
                Request.CHECKED_PUT,
                waits ? Timing.AROUND_COMMIT : Timing.NOW_AND_AT_END,
                transaction.contains(Fact.ISOLATES),
                outlastsRollback ? AfterRollback.STORE : undo,
                !waits && !cache.retention.evictsInDoubt());
    }

    private static WritePlan putAfterMiss(Cache cache, Set<Fact> transaction) {
        // Before the commit, other instances would load the old row again.
        boolean isLocalChange = cache.hasDirectPuts && cache.isLocal && transaction.contains(Fact.DEFERS);
        return isLocalChange
                        || cache.putsActAtOnce()
                        || transaction.contains(Fact.HAS_CHANGED_KEY)
                        || transaction.contains(Fact.FAILED)
                ? put(cache, transaction)
                : once(Request.FILL, AfterRollback.EVICT);
    }

    /** A local put keeps the object itself, so it must wait for the commit. The put of a suspended transaction would not. */
    private static WritePlan localResult(Cache cache, Set<Fact> transaction) {
        return transaction.contains(Fact.SUSPENDED) ? eviction(cache, transaction) : put(cache, transaction);
    }

    /** The result takes the place of its method's eviction in the transaction. */
    private static WritePlan sharedResult(Cache cache, Set<Fact> transaction) {
        if (!transaction.contains(Fact.EXISTS) || transaction.contains(Fact.FAILED)) {
            return NOTHING;
        }
        boolean hasWaitingEviction = transaction.contains(Fact.DEFERS)
                && !transaction.contains(Fact.SUSPENDED)
                && !cache.retention.evictionsActAtOnce();
        return hasWaitingEviction
                ? checkedPut(cache, transaction, false)
                : WritePlan.atEnd(Request.CHECKED_PUT, transaction.contains(Fact.ISOLATES), AfterRollback.EVICT);
    }
}
