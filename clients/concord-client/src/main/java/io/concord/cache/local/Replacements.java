package io.concord.cache.local;

import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The direct puts that are replacing values now. A put drops the old value before it stores the new one. A read in between would miss, load
 * and put, and so cause the next miss. So such a read waits for the put's monitor. Thread-safe.
 */
final class Replacements {
    private static final int STRIPES = 64;

    /** Null until the first put, so that most caches pay nothing. */
    private volatile Object @Nullable [] monitors;

    <T extends @Nullable Object> T during(Object key, Supplier<T> put) {
        var known = monitors;
        synchronized (monitorOf(key, known != null ? known : create())) {
            return put.get();
        }
    }

    private synchronized Object[] create() {
        var known = monitors;
        if (known == null) {
            known = Stream.generate(Object::new).limit(STRIPES).toArray();
            monitors = known;
        }
        return known;
    }

    boolean haveBegun() {
        return monitors != null;
    }

    private static Object monitorOf(Object key, Object[] all) {
        return all[key.hashCode() & (STRIPES - 1)];
    }
}
