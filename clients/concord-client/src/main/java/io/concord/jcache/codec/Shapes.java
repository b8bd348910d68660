package io.concord.jcache.codec;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The shapes of the classes that one cache has seen in its keys. Safe for use by several threads. */
final class Shapes {
    private final Map<Class<?>, RecordShape> records = new ConcurrentHashMap<>();
    private final Map<Class<?>, ObjectShape> objects = new ConcurrentHashMap<>();
    private final Set<Class<?>> used = ConcurrentHashMap.newKeySet();

    RecordShape ofRecord(Class<?> type) {
        return records.computeIfAbsent(type, RecordShape::of);
    }

    ObjectShape ofObject(Class<?> type) {
        return objects.computeIfAbsent(type, ObjectShape::of);
    }

    /**
     * Records that the application has this class in a key. That allows reading keys with objects that are made without a
     * constructor, and with URLs, whose {@code hashCode} asks DNS.
     */
    void use(Class<?> type) {
        used.add(type);
    }

    boolean isUsed(Class<?> type) {
        return used.contains(type);
    }
}
