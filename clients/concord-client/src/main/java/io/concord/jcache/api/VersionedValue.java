package io.concord.jcache.api;

/**
 * A value with the version and the revision of its entry.
 *
 * @param value the value of the entry
 * @param version how often the entry was written since it was created, starting at 1
 * @param revision the revision of the whole store that last wrote the entry; {@link ConcordCache#compareAndSet} expects it
 */
public record VersionedValue<V>(V value, long version, long revision) {}
