package io.concord.cache.internal;

/** Lets JCache's own calls see the local values of cached methods. A manager unwraps to it. */
public interface MethodCaches {
    /**
     * Notes that cached methods fill a cache. Returns whether their values are local. The manager then opens the cache by reference if
     * {@code cache-names} declares it; otherwise the caller should create it by reference.
     */
    boolean declare(String name);
}
