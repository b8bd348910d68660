package io.concord.cache.internal;

import org.jspecify.annotations.Nullable;

/** Shows the engine results that may never be stored. They tell whether a local cache has the only copy of its data. */
public interface MethodResults {
    /**
     * Notes the result of a cached method after a miss.
     *
     * @param result in the form in which a put would store it; null if a put would store nothing
     * @param stamp of the miss
     */
    void returned(Object key, @Nullable Object result, long stamp);
}
