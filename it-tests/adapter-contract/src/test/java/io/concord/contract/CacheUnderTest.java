package io.concord.contract;

/** One cache of one instance, as an application uses it through an adapter. */
interface CacheUnderTest extends AutoCloseable {
    /** Returns the cached value, or else loads one from the {@link Table}. */
    Object read(String key);

    void put(String key, Object value);

    void evict(String key);

    /** Stops the framework. The contract closes the cache manager. */
    @Override
    void close();
}
