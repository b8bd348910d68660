package io.concord.jcache.result;

import io.concord.jcache.api.ChangeGroup;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records the changes of a {@link ChangeGroup}, and repeats them in {@link EvictionRounds}. The changes themselves are the first round. */
public final class GroupedChanges implements ChangeGroup.Changes {
    private final Map<Target, Change> changes = new LinkedHashMap<>();

    /** The puts to store again after the rounds: those after a clear or an eviction of their tag, and those that are not shared. */
    private final Map<Target, Put> covered = new LinkedHashMap<>();

    /** Completes when all changes have ended, with whether they have reached the cluster. */
    private CompletableFuture<Boolean> arrived = Stages.DONE;

    /** The last change, if it began after all others had ended. */
    private @Nullable Change afterAll;

    private boolean settled = true;

    /** @param cache null for a tag, which concerns all caches */
    record Target(@Nullable ResultState cache, Scope scope) {}

    /** @param stored completes with whether all instances now have a new value, so that no reader loads the entry */
    record Change(Target target, CompletableFuture<Boolean> stored, Supplier<CompletionStage<?>> repetition) {
        boolean allowsLoads() {
            return stored.isCompletedExceptionally() || !stored.join();
        }

        /** A change that was refused, for example for a missing permission, does not stop the others. */
        CompletionStage<?> repeat() {
            return repetition.get().handle((done, failure) -> {
                if (failure != null && (PendingWrites.isRetryable(failure) || !stored.isCompletedExceptionally())) {
                    throw new CompletionException(Stages.cause(failure));
                }
                return true;
            });
        }
    }

    record Put(Change change, Set<String> tags, boolean shared, Supplier<CompletionStage<?>> again) {}

    private GroupedChanges() {}

    /** Runs a step with the group that collects on this thread, if there is one. */
    static void ifCollecting(Consumer<GroupedChanges> step) {
        if (ChangeGroup.Changes.current(GroupedChanges::new) instanceof GroupedChanges group) {
            step.accept(group);
        }
    }

    /** Starts the eviction of a tag, as a part of this thread's group if it has one. */
    public static <T> CompletionStage<T> evictTag(String tag, Supplier<CompletionStage<T>> eviction) {
        var first = eviction.get();
        ifCollecting(group -> group.add(new Change(
                new Target(null, new Scope.Tagged(tag)),
                first.thenApply(done -> false).toCompletableFuture(),
                eviction::get)));
        return first;
    }

    synchronized void add(Change change) {
        var target = change.target();
        if (target.scope() instanceof Scope.Tagged tagged) {
            covered.values().removeIf(put -> put.tags().contains(tagged.tag()));
        } else if (target.scope() instanceof Scope.All) {
            changes.keySet().removeIf(other -> Objects.equals(other.cache(), target.cache()));
            covered.keySet().removeIf(other -> Objects.equals(other.cache(), target.cache()));
        }
        covered.remove(target);
        changes.put(target, change);
        afterAll = arrived.isDone() ? change : null;
        settled = false;
        await(change.stored());
    }

    synchronized void add(Put put) {
        var target = put.change().target();
        var cleared = changes.containsKey(new Target(target.cache(), Scope.ALL));
        if (cleared) {
            // The clear has removed the old value, so the put adds no link to a chain.
            await(put.change().stored());
        } else {
            add(put.change());
        }
        if (cleared
                || !put.shared()
                || put.tags().stream().anyMatch(tag -> changes.containsKey(new Target(null, new Scope.Tagged(tag))))) {
            covered.put(target, put);
        }
    }

    private void await(CompletionStage<?> write) {
        arrived = arrived.thenCombine(
                write.handle((done, failure) -> failure == null || !PendingWrites.isRetryable(failure)),
                Boolean::logicalAnd);
    }

    @Override
    public synchronized CompletionStage<?> settle(ChangeGroup.Waiting waiting) {
        if (settled || changes.size() < 2) {
            return Stages.DONE;
        }
        settled = true;
        var all = List.copyOf(changes.values());
        var last = afterAll;
        var puts = new ArrayList<>(covered.values());
        var begin = new CompletableFuture<Boolean>();
        var ended = begin.thenCompose(reached -> reached ? repeat(all, last, puts) : resendLater(all));
        var caches = caches(all);
        var awaited = Stages.all(caches, cache -> {
            var wait = waiting.of(cache.policy(), ended);
            if (wait.toCompletableFuture().isDone()) {
                // The caller continues: its reads must wait instead, and a late put would undo its next change.
                all.stream()
                        .map(Change::target)
                        .filter(target -> cache.equals(target.cache()))
                        .forEach(target -> cache.delayReads(target.scope(), ended));
                puts.removeIf(put -> cache.equals(put.change().target().cache()));
            }
            return wait;
        });
        arrived.thenAccept(begin::complete);
        await(ended);
        return caches.isEmpty() ? ended.exceptionally(GroupedChanges::warn) : awaited;
    }

    private static CompletionStage<Boolean> repeat(List<Change> all, @Nullable Change afterAll, List<Put> covered) {
        var due = all.stream().filter(Change::allowsLoads).toList();
        if (due.stream().allMatch(change -> change.equals(afterAll))) {
            return Stages.DONE;
        }
        // A stored put can only begin a chain, so all of them count as one link.
        int chain = Math.min(all.size(), due.size() + 1);
        var lost = covered.stream()
                .filter(put -> !put.change().stored().isCompletedExceptionally())
                .toList();
        return EvictionRounds.run(EvictionRounds.neededFor(chain) - 1, due, Change::repeat)
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        resendLater(all);
                    }
                })
                .thenCompose(
                        done -> EvictionRounds.run(1, lost, put -> put.again().get()))
                .thenApply(done -> true);
    }

    /** Includes the evictions that have arrived, because a reader may have rebuilt their entries from one that has not. */
    private static CompletionStage<Boolean> resendLater(List<Change> all) {
        var caches = caches(all);
        all.stream().filter(Change::allowsLoads).map(Change::target).forEach(target -> {
            var affected = target.cache() == null ? caches : List.of(target.cache());
            affected.forEach(cache -> cache.evictLater(target.scope()));
        });
        return Stages.DONE;
    }

    private static List<ResultState> caches(List<Change> all) {
        return all.stream()
                .flatMap(change -> Stream.ofNullable(change.target().cache()))
                .distinct()
                .toList();
    }

    /** A group of tags alone has no cache whose policy could report the failure. */
    private static boolean warn(Throwable failure) {
        System.getLogger(GroupedChanges.class.getName())
                .log(
                        System.Logger.Level.WARNING,
                        "The evictions of several tags were not repeated; an entry that is built from another may hold an old value",
                        Stages.cause(failure));
        return false;
    }
}
