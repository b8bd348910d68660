package io.concord.server.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.concord.core.access.Role;
import io.concord.core.command.Command;
import io.concord.core.model.Author;
import io.concord.core.model.EntryName;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.model.RequestId;
import io.concord.core.model.Value;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Refusal;
import io.concord.core.operation.Reply;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.BatchOutcome;
import io.concord.core.protocol.batch.BatchRequest;
import io.concord.core.state.KeyspaceView;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Calls of the log for a batch, and the outcomes of its operations. */
class BatchServiceTest {
    private static final int VALUE_BYTES_MAX = 4 << 20;
    private static final BatchLimits LIMITS = new BatchLimits(20, 1000);
    private static final BatchOperation GET_K = new BatchOperation.Get(name("k"), false);

    private final CountingLog log = new CountingLog();
    private final BatchService batches = new BatchService(
            log,
            new StoreService(
                    log,
                    Clock.systemUTC(),
                    new StoreLimits(VALUE_BYTES_MAX, 10, 8 << 20),
                    new MemoryGuard(() -> 0, () -> 1000)),
            LIMITS);

    @Test
    void a_batch_needs_one_log_entry_for_all_writes_which_is_the_barrier_of_all_reads() {
        var outcomes = outcomes(
                GET_K,
                write("r-1", put("k", 3)),
                new BatchOperation.Contains(name("k"), false),
                write("r-2", put("l", 3)),
                new BatchOperation.Scan(Namespace.DEFAULT, KeyRange.ALL, null, 10, true, false));

        assertThat(log.appends).isEqualTo(1);
        assertThat(log.barriers).isZero();
        assertThat(((DataOutcome.Found) outcomes.get(0)).entry()).isPresent();
        assertThat(outcomes.get(2)).isEqualTo(new BatchOutcome.Contained(2, true));
        assertThat(outcomes.get(4)).isEqualTo(new BatchOutcome.KeyPage(2, List.of(new Key("k"), new Key("l")), false));
    }

    @Test
    void only_gets_that_trust_clocks_use_the_lease() {
        var caller = caller(Role.WRITER);

        assertThat(batches.executeUnderLease(caller, request(GET_K, ifChanged("k", 1)), deadline()))
                .isCompleted();
        assertThat(log.barriers).isZero();

        var claim = new BatchOperation.Claim(name("k"), 1, 1);
        assertThat(batches.executeUnderLease(caller, request(GET_K, claim), deadline()))
                .isCompleted();
        assertThat(batches.executeOnAnyThread(caller, request(GET_K), deadline()))
                .isCompleted();
        assertThat(log.barriers).isEqualTo(2);
    }

    @Test
    void reads_alone_append_nothing_and_stale_reads_need_no_barrier() {
        outcomes(new BatchOperation.Get(name("k"), true), new BatchOperation.Contains(name("k"), true));
        assertThat(log.barriers).isZero();

        outcomes(GET_K, GET_K);

        assertThat(log.appends).isZero();
        assertThat(log.barriers).isEqualTo(1);
    }

    @Test
    void stale_reads_do_not_wait_until_the_node_has_caught_up_but_an_empty_batch_does() {
        log.caughtUp = false;

        outcomes(new BatchOperation.Get(name("k"), true));
        assertThat(log.barriers).isZero();

        outcomes();
        assertThat(log.barriers).as("for the time").isEqualTo(1);
    }

    @Test
    void a_retry_gets_the_first_outcome_and_has_no_second_effect() {
        var first = replies(write("r-1", increment("n")));

        var again = replies(write("r-1", increment("n")), write("r-2", increment("n")));

        assertThat(again.get(0)).isEqualTo(new Reply(first.get(0).outcome(), true));
        assertThat(again.get(1)).isEqualTo(Reply.first(new DataOutcome.Incremented(2, 1, 2, 2)));
    }

    @Test
    void a_refused_operation_does_not_affect_the_others() {
        var elsewhere = new EntryName(new Namespace("nowhere"), new Key("k"));

        var outcomes = outcomes(
                write("r-1", put("k", VALUE_BYTES_MAX + 1)),
                write("r-2", put("k", 1)),
                write("r-3", new DataOperation.Delete(name("k"), Precondition.absent(), true)),
                new BatchOperation.Get(elsewhere, false),
                write("r-4", new DataOperation.KeepLease(9)));

        assertThat(code(outcomes.get(0))).isEqualTo(ErrorCode.TOO_LARGE);
        assertThat(outcomes.get(1)).isInstanceOf(DataOutcome.Written.class);
        assertThat(((Refusal.PreconditionFailed) outcomes.get(2)).current()).isPresent();
        assertThat(code(outcomes.get(3))).isEqualTo(ErrorCode.NAMESPACE_NOT_FOUND);
        assertThat(code(outcomes.get(4))).isEqualTo(ErrorCode.LEASE_NOT_FOUND);
        assertThat(log.appends).isEqualTo(1);
    }

    @Test
    void writes_of_a_reader_are_forbidden_before_they_reach_the_log_and_its_reads_work() {
        var response = batches.execute(caller(Role.READER), request(GET_K, write("r-1", put("k", 1))), deadline())
                .toCompletableFuture()
                .join();

        assertThat(response.replies().get(0).outcome()).isInstanceOf(DataOutcome.Found.class);
        assertThat(code(response.replies().get(1).outcome())).isEqualTo(ErrorCode.FORBIDDEN);
        assertThat(log.appends).isZero();
    }

    /** As for a single write: a node that is cut off may have old rules, so its client must ask another node. */
    @Test
    void a_write_that_old_rules_forbid_is_unavailable_while_the_newest_ones_are_unknown() {
        log.barrierFailure = UnavailableException.noLeader("no leader");

        var reply = batches.execute(caller(Role.READER), request(write("r-1", put("k", 1))), deadline())
                .toCompletableFuture()
                .join()
                .replies()
                .get(0);

        assertThat(code(reply.outcome())).isEqualTo(ErrorCode.CLUSTER_NOT_READY);
        assertThat(log.appends).isZero();
    }

    @Test
    void get_and_touch_returns_the_entry_with_its_new_deadline() {
        outcomes(write("r-1", put("k", 1)));

        var found = (DataOutcome.Found)
                outcomes(write("r-2", new DataOperation.GetAndTouch(name("k"), Expiry.after(1_000))))
                        .get(0);

        assertThat(found.entry().orElseThrow().lifetime().deadlineMillis())
                .isEqualTo(MemoryLog.TIME_MILLIS + 1_000 + 1);
        assertThat(found.revision()).isEqualTo(1);
    }

    @Test
    void a_replace_requires_the_value_of_an_entry_that_was_not_created_again() {
        var one = (DataOperation.Put) put("k", 1);
        var two = (DataOperation.Put) put("k", 2);

        var outcomes = outcomes(
                write("r-1", one),
                write("r-2", new DataOperation.Replace(two, one.value(), 1)),
                write("r-3", new DataOperation.Replace(two, one.value(), 1)),
                write("r-4", new DataOperation.Replace(one, two.value(), 0)));

        assertThat(outcomes.get(1)).isInstanceOf(DataOutcome.Written.class);
        assertThat(outcomes.subList(2, 4)).hasOnlyElementsOfType(Refusal.PreconditionFailed.class);
    }

    @Test
    void a_failure_of_the_log_fails_each_write_but_no_read() {
        log.failure = new IndeterminateException("no answer");

        var outcomes = outcomes(write("r-1", put("k", 1)), write("r-2", put("l", 1)), GET_K);

        assertThat(outcomes.subList(0, 2)).containsOnly(BatchOutcome.Failed.of(ErrorCode.TIMEOUT, "no answer"));
        assertThat(outcomes.get(2)).isInstanceOf(DataOutcome.Found.class);
    }

    @Test
    void a_failure_of_the_barrier_fails_only_the_linearizable_reads() {
        log.barrierFailure = UnavailableException.noLeader("no leader");

        var outcomes = outcomes(GET_K, new BatchOperation.Get(name("k"), true));

        assertThat(code(outcomes.get(0))).isEqualTo(ErrorCode.CLUSTER_NOT_READY);
        assertThat(outcomes.get(1)).isInstanceOf(DataOutcome.Found.class);
    }

    @Test
    void a_failed_write_is_no_barrier() {
        log.failure = UnavailableException.noLeader("no leader");

        outcomes(GET_K, write("r-1", put("k", 1)));

        assertThat(log.barriers).isEqualTo(1);
    }

    @Test
    void a_write_keeps_the_time_of_its_first_attempt_and_is_refused_if_that_is_far_ahead() {
        var outcomes = outcomes(
                new BatchOperation.Write(new RequestId("r-1"), 5, put("k", 1)),
                new BatchOperation.Write(new RequestId("r-2"), MemoryLog.TIME_MILLIS + 5_001, put("k", 1)),
                write("r-3", put("k", 1)));

        assertThat(log.last().writes())
                .extracting(write -> write.origin().firstMillis())
                .containsExactly(5L, MemoryLog.TIME_MILLIS);
        assertThat(code(outcomes.get(1))).isEqualTo(ErrorCode.UNAVAILABLE);
    }

    @Test
    void reads_that_do_not_fit_into_the_answer_must_be_sent_again() {
        outcomes(write("r-1", put("k", VALUE_BYTES_MAX)));

        var outcomes = outcomes(GET_K, GET_K, GET_K, GET_K, GET_K);

        assertThat(outcomes.subList(0, 3)).allMatch(DataOutcome.Found.class::isInstance);
        assertThat(code(outcomes.get(4))).isEqualTo(ErrorCode.UNAVAILABLE);
    }

    @Test
    void a_write_whose_outcome_does_not_fit_into_the_answer_is_not_carried_out() {
        outcomes(write("r-1", put("k", VALUE_BYTES_MAX)));
        var touch = new DataOperation.GetAndTouch(name("k"), Expiry.never());

        var outcomes = outcomes(
                write("r-2", touch),
                write("r-3", touch),
                write("r-4", touch),
                write("r-5", touch),
                write("r-6", touch));

        assertThat(code(outcomes.get(4))).isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(log.last().writes()).hasSizeLessThan(5);
    }

    @Test
    void an_empty_batch_returns_the_time_of_the_cluster() {
        var response = batches.execute(caller(Role.READER), request(), deadline())
                .toCompletableFuture()
                .join();

        assertThat(response.timeMillis()).isEqualTo(MemoryLog.TIME_MILLIS);
        assertThat(response.replies()).isEmpty();
    }

    @Test
    void a_scan_continues_after_a_given_key() {
        outcomes(write("r-1", put("a", 1)), write("r-2", put("b", 1)), write("r-3", put("c", 1)));

        var page = (DataOutcome.Listed)
                outcomes(new BatchOperation.Scan(Namespace.DEFAULT, KeyRange.ALL, new Key("a"), 1, false, false))
                        .get(0);

        assertThat(page.entries()).extracting(entry -> entry.key().text()).containsExactly("b");
        assertThat(page.more()).isTrue();
    }

    @Test
    void an_entry_is_not_returned_if_the_client_has_its_current_revision() {
        outcomes(write("r-1", put("k", 1)), write("r-2", put("l", 1)));

        var known = outcomes(ifChanged("k", 1), ifChanged("l", 2));
        outcomes(
                write("r-3", put("k", 2)),
                write("r-4", new DataOperation.Delete(name("l"), Precondition.none(), false)));
        var changed = outcomes(ifChanged("k", 1), ifChanged("l", 2));

        assertThat(known).containsOnly(new BatchOutcome.Unchanged(2));
        assertThat(((DataOutcome.Found) changed.get(0)).entry().orElseThrow().revision())
                .isEqualTo(3);
        assertThat(changed.get(1)).isEqualTo(new DataOutcome.Found(4, Optional.empty()));
    }

    @Test
    void a_touched_entry_counts_as_unchanged_and_a_recreated_one_as_changed() {
        outcomes(
                write("r-1", put("k", 1)),
                write("r-2", new DataOperation.Touch(name("k"), Precondition.none(), Expiry.after(9))));

        var touched = outcomes(ifChanged("k", 1));
        outcomes(
                write("r-3", new DataOperation.Delete(name("k"), Precondition.none(), false)),
                write("r-4", put("k", 1)));
        var back = outcomes(ifChanged("k", 1));

        assertThat(touched).containsExactly(new BatchOutcome.Unchanged(1));
        assertThat(back.get(0)).isInstanceOf(DataOutcome.Found.class);
    }

    @Test
    void a_get_if_changed_needs_a_barrier() {
        log.barrierFailure = UnavailableException.noLeader("no leader");

        var outcomes = outcomes(ifChanged("k", 1));

        assertThat(code(outcomes.get(0))).isEqualTo(ErrorCode.CLUSTER_NOT_READY);
        assertThat(log.barriers).isEqualTo(1);
    }

    @Test
    void a_batch_with_too_many_operations_is_refused_as_a_whole() {
        var failure = catchThrowableOfType(
                RequestFailure.class,
                () -> batches.execute(
                        caller(Role.WRITER), new BatchRequest(Collections.nCopies(21, GET_K)), deadline()));

        assertThat(failure.code()).isEqualTo(ErrorCode.TOO_LARGE);
        assertThat(failure)
                .hasMessage("batch has 21 operations; the limit is 20 (concord.limits.batch-operations-max)");
    }

    @Test
    void each_write_of_a_batch_with_a_fence_is_carried_out_only_while_the_lock_is_held() {
        long token = outcomes(write("lock", put("locks/nightly/1", 1))).get(0).revision();
        var fence = Fence.of("nightly;" + token);

        var held = fenced(
                fence,
                write("r-1", put("k", 1)),
                write("r-2", increment("n")),
                write("r-3", new DataOperation.GetAndTouch(name("k"), Expiry.never())),
                write("r-4", new DataOperation.Delete(name("k"), Precondition.absent(), true)),
                write("r-5", new DataOperation.KeepLease(9)),
                GET_K);
        outcomes(write("release", new DataOperation.Delete(name("locks/nightly/1"), Precondition.none(), false)));
        long before = log.localView().revision();
        var lost = fenced(fence, write("r-6", put("k", 2)), write("r-7", increment("n")), GET_K);

        assertThat(held.get(0)).isInstanceOf(DataOutcome.Written.class);
        assertThat(((DataOutcome.Incremented) held.get(1)).value()).isEqualTo(1);
        assertThat(((DataOutcome.Found) held.get(2)).entry()).isPresent();
        assertThat(((Refusal.PreconditionFailed) held.get(3)).current()).isPresent();
        assertThat(code(held.get(4))).isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(((DataOutcome.Found) held.get(5)).entry()).isPresent();
        assertThat(lost.subList(0, 2)).extracting(BatchServiceTest::code).containsOnly(ErrorCode.LOCK_LOST);
        assertThat(((DataOutcome.Found) lost.get(2)).entry()).isPresent();
        assertThat(log.last().writes()).as("the state machine has decided").hasSize(2);
        assertThat(log.localView().revision()).isEqualTo(before);
    }

    @Test
    void a_repeated_batch_with_a_fence_has_its_first_outcomes_though_the_lock_is_lost_meanwhile() {
        long token = outcomes(write("lock", put("locks/nightly/1", 1))).get(0).revision();
        var fence = Fence.of("nightly;" + token);
        var first = fenced(fence, write("r-1", increment("n")));
        outcomes(write("release", new DataOperation.Delete(name("locks/nightly/1"), Precondition.none(), false)));

        assertThat(fenced(fence, write("r-1", increment("n")))).isEqualTo(first);
    }

    private List<Outcome> fenced(Fence fence, BatchOperation... operations) {
        return batches
                .execute(caller(Role.WRITER), request(operations), deadline(), Optional.of(fence))
                .toCompletableFuture()
                .join()
                .replies()
                .stream()
                .map(Reply::outcome)
                .toList();
    }

    private List<Outcome> outcomes(BatchOperation... operations) {
        return replies(operations).stream().map(Reply::outcome).toList();
    }

    private List<Reply> replies(BatchOperation... operations) {
        return batches.execute(caller(Role.WRITER), request(operations), deadline())
                .toCompletableFuture()
                .join()
                .replies();
    }

    private static ErrorCode code(Outcome outcome) {
        return ErrorCode.of(((BatchOutcome.Failed) outcome).code()).orElseThrow();
    }

    private static BatchRequest request(BatchOperation... operations) {
        return new BatchRequest(List.of(operations));
    }

    private static BatchOperation write(String requestId, DataOperation.Change change) {
        return new BatchOperation.Write(new RequestId(requestId), BatchOperation.Write.FIRST_UNKNOWN, change);
    }

    private static BatchOperation ifChanged(String key, long knownRevision) {
        return new BatchOperation.GetIfChanged(name(key), knownRevision);
    }

    private static DataOperation.Change put(String key, int bytes) {
        return new DataOperation.Put(
                name(key), Value.of(new byte[bytes], "text/plain"), Precondition.none(), Expiry.byDefault(), false);
    }

    private static DataOperation.Change increment(String key) {
        return new DataOperation.Increment(name(key), 1, 0, Expiry.byDefault());
    }

    private static EntryName name(String key) {
        return new EntryName(Namespace.DEFAULT, new Key(key));
    }

    private static Caller caller(Role role) {
        return new Caller(new Author("https://issuer.example", "alice"), Set.of(role));
    }

    private static Deadline deadline() {
        return Deadline.in(Duration.ofSeconds(1));
    }

    /** Counts calls, and fails on demand. */
    private static final class CountingLog extends MemoryLog {
        private @Nullable RequestFailure failure;
        private @Nullable RequestFailure barrierFailure;
        private boolean caughtUp = true;
        private int appends;
        private int barriers;

        @Override
        public boolean knowsClusterTime() {
            return caughtUp;
        }

        @Override
        public CompletionStage<KeyspaceView> leasedView(Deadline deadline) {
            return super.linearizableView(deadline);
        }

        Command.Batch last() {
            return (Command.Batch) appended().get(appended().size() - 1);
        }

        @Override
        public CompletionStage<Reply> append(Command command, Deadline deadline) {
            appends++;
            return failure == null ? super.append(command, deadline) : CompletableFuture.failedFuture(failure);
        }

        @Override
        public CompletionStage<KeyspaceView> linearizableView(Deadline deadline) {
            barriers++;
            return barrierFailure == null
                    ? super.linearizableView(deadline)
                    : CompletableFuture.failedFuture(barrierFailure);
        }
    }
}
