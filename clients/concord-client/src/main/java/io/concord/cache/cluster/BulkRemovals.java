package io.concord.cache.cluster;

import io.concord.core.model.CacheKeys;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;
import io.concord.core.model.Tag;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOperation.DeleteRange;
import io.concord.core.operation.DataOperation.DeleteTagged;
import io.concord.core.operation.DataOutcome.RangeDeleted;
import io.concord.core.operation.Reply;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.BatchOutcome;
import io.concord.transport.StoreConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Removes many entries of caches, and spares the plain entries of their namespaces, see {@link CacheKeys}.
 *
 * @param left the time limit of each request
 */
public record BulkRemovals(StoreConnection connection, Duration left) {
    /** Evicts a tag from the caches with a prefix. Below format level 5, the cluster takes the pattern for a name, so it evicts from all. */
    public CompletionStage<Reply> evict(Tag tag, String prefix) {
        if (prefix.isEmpty()) {
            return evict(tag);
        }
        return connection
                .write(
                        new DeleteTagged(tag, Optional.of(new Namespace(prefix + Namespace.WILDCARD)), false, true),
                        left)
                .exceptionallyCompose(failure -> OpeningRequest.isRefused(failure, ErrorCode.NAMESPACE_NOT_FOUND)
                                || OpeningRequest.isTooOld(failure)
                        ? evict(tag)
                        : CompletableFuture.failedFuture(failure));
    }

    /** Below format level 4, the cluster also removes plain entries with the tag. */
    private CompletionStage<Reply> evict(Tag tag) {
        return connection
                .write(new DeleteTagged(tag, Optional.empty(), false, true), left)
                .exceptionallyCompose(failure -> OpeningRequest.isTooOld(failure)
                        ? connection.write(new DeleteTagged(tag, Optional.empty(), false), left)
                        : CompletableFuture.failedFuture(failure));
    }

    /** Deletes the namespace of a cache, or only the cache's entries if the namespace is shared. */
    public CompletionStage<Reply> destroy(Namespace namespace) {
        return isShared(namespace)
                .thenCompose(shared -> shared
                        ? clear(DeleteRange.ofCache(namespace, KeyRange.ALL, false))
                        : destroyUnlessShared(namespace));
    }

    /** From format level 4 on, the cluster spares a plain entry that was written since the check. */
    private CompletionStage<Reply> destroyUnlessShared(Namespace namespace) {
        return connection
                .write(new DataOperation.DestroyNamespace(namespace, true), left)
                .exceptionallyCompose(failure -> OpeningRequest.isTooOld(failure)
                        ? connection.write(new DataOperation.DestroyNamespace(namespace), left)
                        : CompletableFuture.failedFuture(failure));
    }

    /** Takes one commit. Below format level 4, a shared namespace takes one for each type of key. */
    CompletionStage<Reply> clear(DeleteRange clear) {
        return connection
                .write(clear, left)
                .exceptionallyCompose(failure -> clear.cachedOnly() && OpeningRequest.isTooOld(failure)
                        ? isShared(clear.namespace())
                                .thenCompose(shared ->
                                        shared ? deleteByType(clear, CacheKeys.RANGES) : delete(clear, KeyRange.ALL))
                        : CompletableFuture.failedFuture(failure));
    }

    /** Deletes before it reads: each deletion also refuses the loads under way, so a skipped type gets no old value later. */
    private CompletionStage<Reply> deleteByType(DeleteRange clear, List<KeyRange> types) {
        return delete(clear, types.get(0))
                .thenCompose(first -> skipEmpty(clear.namespace(), types.subList(1, types.size()))
                        .thenCompose(rest -> rest.isEmpty()
                                ? CompletableFuture.completedFuture(first)
                                : deleteByType(clear, rest).thenApply(others -> sum(first, others))));
    }

    /** Drops the leading types that have no entries. If the read fails, drops none. */
    private CompletionStage<List<KeyRange>> skipEmpty(Namespace namespace, List<KeyRange> types) {
        if (types.isEmpty()) {
            return CompletableFuture.completedFuture(types);
        }
        return firstKey(namespace, new KeyRange("", new Key(types.get(0).prefix()), null))
                .thenApply(key -> types.stream()
                        .dropWhile(type -> key.map(type::endsBefore).orElse(true))
                        .toList())
                .exceptionally(failure -> types);
    }

    private CompletionStage<Reply> delete(DeleteRange clear, KeyRange keys) {
        return connection.write(new DeleteRange(clear.namespace(), keys, clear.quiet()), left);
    }

    /** Synchronous listeners await the revision, so it must be that of a removal. */
    private static Reply sum(Reply one, Reply other) {
        var first = (RangeDeleted) one.outcome();
        var second = (RangeDeleted) other.outcome();
        if (first.count() == 0 || second.count() == 0) {
            return first.count() == 0 ? other : one;
        }
        return Reply.first(
                new RangeDeleted(Math.max(first.revision(), second.revision()), first.count() + second.count()));
    }

    /** Returns whether the namespace may have plain entries. A caller that may not read it must assume so. */
    private CompletionStage<Boolean> isShared(Namespace namespace) {
        if (namespace.equals(Namespace.DEFAULT)) {
            return CompletableFuture.completedFuture(true);
        }
        return hasPlainEntry(namespace, KeyRange.ALL).exceptionallyCompose(failure -> {
            boolean isHidden = OpeningRequest.isRefused(failure, ErrorCode.FORBIDDEN);
            return isHidden || OpeningRequest.isRefused(failure, ErrorCode.NAMESPACE_NOT_FOUND)
                    ? CompletableFuture.completedFuture(isHidden)
                    : CompletableFuture.failedFuture(failure);
        });
    }

    /** Reads only the first key of each type. */
    private CompletionStage<Boolean> hasPlainEntry(Namespace namespace, KeyRange range) {
        return firstKey(namespace, range)
                .thenCompose(key -> key.filter(CacheKeys::contains)
                        .map(cached -> hasPlainEntry(namespace, CacheKeys.afterTypeOf(cached)))
                        .orElseGet(() -> CompletableFuture.completedFuture(key.isPresent())));
    }

    private CompletionStage<Optional<Key>> firstKey(Namespace namespace, KeyRange range) {
        return connection
                .read(new BatchOperation.Scan(namespace, range, null, 1, true, false), left)
                .thenApply(reply ->
                        ((BatchOutcome.KeyPage) reply.outcome()).keys().stream().findFirst());
    }
}
