package io.concord.spring;

import io.concord.jcache.api.ConcordCache;
import io.concord.jcache.api.UndecodableException;
import io.concord.jcache.api.UnsupportedKeyException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The entries of one Spring cache in its JCache cache. Adds the prefix to keys, and treats undecodable entries as missing if the
 * settings say so.
 *
 * @param tagged tracks writes with tags
 */
// Justification: the stages complete with null for an entry that does not exist, which the interface, made for JSR-107,
// does not declare.
@SuppressWarnings("NullAway")
record StoredEntries(ConcordCache<Object, Object> cache, CacheSettings settings, TaggedWrites tagged) {

    Object stored(Object key) {
        return settings.keyPrefix().isEmpty() ? key : List.of(settings.keyPrefix(), key);
    }

    /** Returns the entry, or null if it does not exist. Waits for it, and decodes it on the calling thread. */
    @Nullable Object get(Object key) {
        try {
            return cache.get(stored(key));
        } catch (UndecodableException e) {
            if (isMiss(e)) {
                return null;
            }
            throw e;
        }
    }

    /** Completes with null if the key does not exist. */
    CompletionStage<@Nullable Object> getAsync(Object key) {
        return staged(() -> cache.getAsync(stored(key)))
                .exceptionallyCompose(failure -> isMiss(failure)
                        ? CompletableFuture.completedFuture(null)
                        : CompletableFuture.failedFuture(failure));
    }

    /** @param tags all tags of the entry after this write */
    CompletionStage<?> put(Object key, Object value, Set<String> tags) {
        return staged(() -> tags.isEmpty()
                ? cache.putAsync(stored(key), value)
                : tagged.begun(cache.putTaggedAsync(stored(key), value, tags)));
    }

    /** Completes with the existing entry, or with null if there was none and the value is now stored with these tags. */
    CompletionStage<@Nullable Object> putIfAbsent(Object key, Object value, Set<String> tags) {
        return storedOrExisting(create(key, value, tags), key, value, tags);
    }

    /** Creates the entry with a single request. Completes with whether the key did not exist, so that the value is now stored. */
    CompletionStage<Boolean> create(Object key, Object value, Set<String> tags) {
        return staged(() -> tags.isEmpty()
                ? cache.putIfAbsentAsync(stored(key), value)
                : tagged.begun(cache.putIfAbsentTaggedAsync(stored(key), value, tags)));
    }

    private CompletionStage<@Nullable Object> storedOrExisting(
            CompletionStage<Boolean> begun, Object key, Object value, Set<String> tags) {
        return begun.thenCompose(done -> done ? CompletableFuture.completedFuture(null) : existing(key, value, tags));
    }

    /**
     * Completes with the existing entry, or with null if the value is now stored because that entry has disappeared or cannot be
     * decoded.
     */
    CompletionStage<@Nullable Object> existing(Object key, Object value, Set<String> tags) {
        return cache.getAsync(stored(key))
                .thenCompose(found -> found == null
                        ? putIfAbsent(key, value, tags)
                        : CompletableFuture.<@Nullable Object>completedFuture(found))
                .exceptionallyCompose(failure -> isMiss(failure)
                        ? replaceUnreadable(key, value, tags)
                        : CompletableFuture.failedFuture(failure));
    }

    /** Replaces an undecodable entry, unless another instance has replaced it in the meantime. */
    private CompletionStage<@Nullable Object> replaceUnreadable(Object key, Object value, Set<String> tags) {
        var begun = tagged.begun(cache.putIfAbsentOrUndecodableAsync(stored(key), value, tags));
        return storedOrExisting(begun, key, value, tags);
    }

    CompletionStage<Boolean> remove(Object key) {
        return staged(() -> cache.removeAsync(stored(key)));
    }

    /** Removes all entries in one operation of the cluster. Completes with their number. */
    CompletionStage<Long> removeAll() {
        return settings.keyPrefix().isEmpty()
                ? cache.removeAllAsync()
                : cache.removeAllBeginningAsync(List.of(settings.keyPrefix()));
    }

    /** Turns the refusal of a key into a failed stage, so that {@link Reach} sees it. */
    private static <T> CompletionStage<T> staged(Supplier<CompletionStage<T>> operation) {
        try {
            return operation.get();
        } catch (UnsupportedKeyException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private boolean isMiss(Throwable failure) {
        return settings.onIncompatibleValue() == Fallback.MISS && Stages.cause(failure) instanceof UndecodableException;
    }
}
