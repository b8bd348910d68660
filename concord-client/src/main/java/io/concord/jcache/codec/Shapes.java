package io.concord.jcache.codec;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The shapes of the classes that one cache has seen in its keys. Safe for use by several threads. */
final class Shapes {
    private final Map<Class<?>, RecordShape> records = new ConcurrentHashMap<>();
    private final Map<Class<?>, ObjectShape> objects = new ConcurrentHashMap<>();

    RecordShape ofRecord(Class<?> type) {
        return records.computeIfAbsent(type, RecordShape::of);
    }

    ObjectShape ofObject(Class<?> type) {
        return objects.computeIfAbsent(type, ObjectShape::of);
    }

    /** Returns whether {@link #ofObject} was called for this class. */
    boolean hasObject(Class<?> type) {
        return objects.containsKey(type);
    }
}
