package io.concord.jcache.api;

/**
 * Converts the values of a cache to bytes and back, in a format of the application's choice instead of Concord's own: JSON,
 * Protocol Buffers or any other. Implementations must be safe for use by several threads.
 */
public interface ValueFormat<V> {
    /**
     * Returns the content type that the store and other programs see, such as {@code application/json}: 1 to 255 characters of
     * visible ASCII.
     */
    String contentType();

    /**
     * Returns the bytes of a value. The caller may keep the array.
     *
     * @throws Exception if the value cannot be written; the cache's operation fails, and nothing is stored
     */
    byte[] write(V value) throws Exception;

    /**
     * Returns a new value decoded from these bytes, which must not be shared with other callers. Do not trust the bytes: any
     * client with permission to write to the cache may have chosen them.
     *
     * @throws Exception if the bytes are not a valid value; the cache's operation fails with an {@link UndecodableException}
     */
    V read(byte[] bytes) throws Exception;
}
