package io.concord.server.service;

import io.concord.core.access.Permission;
import io.concord.core.command.Batched;
import io.concord.core.command.Command;
import io.concord.core.model.InvalidValueException;
import io.concord.core.model.RequestId;
import io.concord.core.operation.HeldBack;
import io.concord.core.operation.Invalidation;
import io.concord.core.operation.Operation;
import io.concord.core.operation.Refusal;
import io.concord.core.operation.Reply;
import io.concord.core.state.KeyspaceView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes the writes of one request to the log: a single write, or those of a batch. Several threads use it, but only one at a time.
 *
 * <p>This node's access rules decide first. They may be outdated, so a linearizable view confirms each refusal. Each command
 * carries the revision of the rules that allowed it. If the state machine has other rules, the writes are decided and sent again,
 * with the same request ids and times, until the deadline.
 */
final class Submission {
    private static final long ROOM_POLL_MILLIS = 10;
    private static final long ROOM_WAIT_MILLIS_MAX = 2_000;
    private static final long RECALL_PAUSE_MILLIS_MAX = 100;

    private final StoreService store;
    private final ReplicatedLog log;
    private final Caller caller;
    private final Deadline deadline;
    private final @Nullable Fence fence;
    private final List<Write> writes = new ArrayList<>();
    private boolean isBatch;
    private boolean hasReads;
    private long recallWaitMillis = Long.MAX_VALUE;
    private long recallPauseMillis = 1;
    private long reservedBytes;

    /** @param fence the lock that the caller must still hold when a write is carried out; empty for none */
    Submission(StoreService store, ReplicatedLog log, Caller caller, Deadline deadline, Optional<Fence> fence) {
        this.store = store;
        this.log = log;
        this.caller = caller;
        this.deadline = deadline;
        this.fence = fence.orElse(null);
    }

    /**
     * Adds a write.
     *
     * @param firstMillis returns the time of the first attempt, or refuses the write. It is called if the rules allow the write.
     */
    Write add(RequestId id, Operation operation, LongSupplier firstMillis) {
        var write = new Write(new WriteContext(caller, id, deadline), operation, firstMillis);
        writes.add(write);
        return write;
    }

    /** Carries out the only write. Completes when {@link Write#reply} is known, and fails if the fence cannot be read. */
    CompletionStage<Void> sendAlone() {
        return fence == null
                ? inTime(log.localView())
                : store.readSince(fence.token(), caller, fence.permissions(), deadline)
                        .thenCompose(this::inTime);
    }

    /**
     * Like {@link #sendAlone}, for any number of writes. They are one entry of the log, in their order.
     *
     * @param hasReads whether that entry should serve as the barrier of linearizable reads
     */
    CompletionStage<Void> sendAsBatch(long recallWaitMillis, boolean hasReads) {
        this.hasReads = hasReads;
        this.recallWaitMillis = recallWaitMillis;
        isBatch = true;
        return sendAlone();
    }

    /** Lets a node that is behind catch up first. Its timestamps are too old, and the state machine would refuse the writes. */
    private CompletionStage<Void> inTime(KeyspaceView local) {
        return local.isLoaded() && log.knowsClusterTime()
                ? withRoom(local)
                : log.linearizableView(deadline)
                        .handle((view, failure) -> log.localView())
                        .thenCompose(this::withRoom);
    }

    /** Waits while caches or history make room, for half of the timeout at most. All writes wait, so they keep their order. */
    private CompletionStage<Void> withRoom(KeyspaceView local) {
        long leftMillis = deadline.remainingMillis();
        long waitedMillis = deadline.timeout().toMillis() - leftMillis;
        if (waitedMillis >= Math.min(ROOM_WAIT_MILLIS_MAX, leftMillis)
                || writes.stream().noneMatch(write -> store.awaitsRoom(write.operation))) {
            return decideAndRelease(local);
        }
        return viewAfter(ROOM_POLL_MILLIS)
                .handle((view, failure) -> failure == null ? withRoom(view) : fail(writes, failure))
                .thenCompose(next -> next);
    }

    /** Pauses without a thread, and continues on one that may block. */
    private CompletionStage<KeyspaceView> viewAfter(long millis) {
        return new CompletableFuture<Deadline>()
                .completeOnTimeout(deadline, millis, TimeUnit.MILLISECONDS)
                .thenCompose(log::linearizableView);
    }

    private CompletionStage<Void> decideAndRelease(KeyspaceView local) {
        try {
            return decide(local).whenComplete((done, failure) -> store.release(reservedBytes));
        } catch (RuntimeException e) {
            store.release(reservedBytes);
            throw e;
        }
    }

    private CompletionStage<Void> decide(KeyspaceView local) {
        if (writes.stream().allMatch(write -> write.isAllowedIn(local))) {
            return append(passing(writes, write -> write.prepare(local)));
        }
        return log.linearizableView(deadline)
                .handle((newest, failure) -> passing(writes, write -> {
                    var view = failure == null ? caller.admittedTo(newest) : log.localView();
                    if (!write.isAllowedIn(view)) {
                        if (failure != null) {
                            write.failure = failure;
                            return;
                        }
                        store.access().admit(caller, view, write.permissions);
                    }
                    write.prepare(view);
                }))
                .thenCompose(this::append);
    }

    private CompletionStage<Void> append(List<Write> allowed) {
        if (allowed.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        var command = isBatch
                ? new Command.Batch(allowed.stream().map(Write::command).toList())
                : allowed.get(0).command();
        return (hasReads ? log.appendAsBarrier(command, deadline) : log.append(command, deadline))
                .handle((reply, failure) -> failure == null ? settle(allowed, reply) : fail(allowed, failure))
                .thenCompose(next -> next);
    }

    private CompletionStage<Void> settle(List<Write> sent, Reply reply) {
        var replies = isBatch ? ((Batched) reply.outcome()).replies() : List.of(reply);
        // All commands carry the same revision of the rules, so the first reply stands for all.
        if (replies.get(0).outcome() instanceof Refusal.RulesChanged) {
            return log.linearizableView(deadline)
                    .handle((view, failure) -> failure == null
                            ? append(passing(sent, write -> write.decideAgain(view)))
                            : fail(sent, unclear(failure)))
                    .thenCompose(next -> next);
        }
        for (int i = 0; i < sent.size(); i++) {
            sent.get(i).settle(replies.get(i));
        }
        return afterRecall(sent.stream().filter(Write::isRecalling).toList());
    }

    /** Sends writes again that wait for a recall. They stay refused if their time runs out, or if too many wait on this node. */
    private CompletionStage<Void> afterRecall(List<Write> waiting) {
        recallPauseMillis = Math.min(2 * recallPauseMillis, RECALL_PAUSE_MILLIS_MAX);
        recallWaitMillis -= recallPauseMillis;
        if (waiting.isEmpty()
                || recallWaitMillis < 0
                || deadline.remainingMillis() < 3 * recallPauseMillis
                || !store.recallWaiters().tryAcquire()) {
            return CompletableFuture.completedFuture(null);
        }
        return viewAfter(recallPauseMillis)
                .whenComplete((view, failure) -> store.recallWaiters().release())
                .handle((view, failure) -> failure == null ? append(waiting) : fail(waiting, failure))
                .thenCompose(next -> next);
    }

    /** Returns whether the local view has every write that was acknowledged before this submission, and its own writes. */
    boolean wasBarrier() {
        return hasReads
                && !writes.isEmpty()
                && writes.stream().allMatch(write -> write.reply != null && write.failure == null);
    }

    /** Returns the writes that were still waiting for a recall when the submission completed. */
    HeldBack heldBack() {
        var held = new HeldBack();
        writes.stream().filter(Write::isRecalling).forEach(write -> held.add(write.operation));
        return held;
    }

    /** Returns the invalidations that subscribers must confirm before their writes are answered. */
    List<Invalidation> invalidations() {
        return writes.stream()
                .flatMap(write -> write.reply == null ? Stream.empty() : write.reply.invalidation().stream())
                .toList();
    }

    private static CompletionStage<Void> fail(List<Write> sent, Throwable failure) {
        sent.forEach(write -> write.failure = failure);
        return CompletableFuture.completedFuture(null);
    }

    private static IndeterminateException unclear(Throwable failure) {
        return new IndeterminateException(
                "the access rules have changed in the meantime, and the outcome of the write is unknown: "
                        + RequestFailure.causeOf(failure).getMessage());
    }

    /** Returns the writes that pass a step. Each of the others keeps its failure. */
    private static List<Write> passing(List<Write> writes, Consumer<Write> step) {
        var passed = new ArrayList<Write>(writes.size());
        for (var write : writes) {
            try {
                step.accept(write);
            } catch (RequestFailure | InvalidValueException e) {
                write.failure = e;
            }
            if (write.failure == null) {
                passed.add(write);
            }
        }
        return passed;
    }

    /** One write, and in the end its reply or its failure. */
    final class Write {
        private final WriteContext context;
        private final Operation operation;
        private final LongSupplier firstMillis;
        private final Collection<Permission> permissions;
        private Command.@Nullable Write command;
        private @Nullable Reply reply;
        private @Nullable Throwable failure;

        private Write(WriteContext context, Operation operation, LongSupplier firstMillis) {
            this.context = context;
            this.operation = operation;
            this.firstMillis = firstMillis;
            this.permissions = fence == null ? OperationPermissions.of(operation) : fence.permissions(operation);
        }

        /** Returns the reply after the submission has completed, or throws the failure of this write. */
        Reply reply() {
            if (failure != null) {
                throw new CompletionException(RequestFailure.causeOf(failure));
            }
            var inLog = Objects.requireNonNull(reply, "the submission has not completed");
            var outcome = fence == null ? inLog.outcome() : fence.within(inLog.outcome(), operation);
            return new Reply(outcome, inLog.replayed(), inLog.invalidation());
        }

        private boolean isRecalling() {
            return reply != null && reply.outcome() instanceof Refusal.Recalling;
        }

        private boolean isAllowedIn(KeyspaceView view) {
            return store.access().allows(caller, view.rules(), permissions);
        }

        /** Builds the command. The rules of the view allow it, and the view contains the revision of the fence's token. */
        private void prepare(KeyspaceView view) {
            store.access().recordGranted(caller, permissions);
            var inLog = fence == null ? operation : fence.guarded(context, operation, view);
            long first = firstMillis.getAsLong();
            reservedBytes += store.reserve(caller, inLog);
            command = store.command(context, first, inLog, view.rules().revision());
        }

        /** An attempt whose leader was lost may have been carried out under the old rules. Then a refusal would be untrue. */
        private void decideAgain(KeyspaceView view) {
            if (!isAllowedIn(view)) {
                if (view.outcomeOf(caller.author(), context.requestId()).isPresent()) {
                    throw new IndeterminateException(
                            "a request with this id was carried out before the access rules changed, and they"
                                    + " do not allow '" + caller.author() + "' to repeat it or to see its outcome");
                }
                store.access().admit(caller, view, permissions);
            }
            caller.admittedTo(view);
            var sent = command();
            command = new Command.Write(
                    sent.origin().by(view.rules().revision()), sent.deadlineMillis(), sent.operation());
        }

        private Command.Write command() {
            return Objects.requireNonNull(command, "the write has not been prepared");
        }

        private void settle(Reply known) {
            reply = known;
            caller.auditRecord().settled(context.requestId(), known.outcome());
        }
    }
}
