package io.concord.cache.codec.reflect;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The shapes of the classes that one cache has seen in its keys or values. Safe for use by several threads. */
public final class Shapes {
    private final Map<Class<?>, RecordShape> records = new ConcurrentHashMap<>();
    private final Map<Class<?>, ObjectShape> objects = new ConcurrentHashMap<>();
    private final Set<Class<?>> used = ConcurrentHashMap.newKeySet();
    private final Map<Class<?>, ValueShape> values = new ConcurrentHashMap<>();
    private final Map<Class<?>, Optional<InheritedState>> inherited = new ConcurrentHashMap<>();
    private final Map<Class<?>, List<Field>> references = new ConcurrentHashMap<>();

    private final Map<Class<?>, Optional<PlainBean>> plain = new ConcurrentHashMap<>();
    private final boolean isLocal;

    public Shapes() {
        this(false);
    }

    /** @param isLocal whether it serves only the keys of local values */
    public Shapes(boolean isLocal) {
        this.isLocal = isLocal;
    }

    /** A local key that {@link RecordShape#lacksComponents} is written by its fields. */
    public boolean hasComponents(Class<?> type) {
        return RecordShape.isRecord(type) && !(isLocal && RecordShape.lacksComponents(type));
    }

    public ValueShape ofValue(Class<?> type) {
        return values.computeIfAbsent(type, ValueShape::of);
    }

    public Optional<PlainBean> ofPlain(Class<?> type) {
        return plain.computeIfAbsent(type, PlainBean::of);
    }

    public Optional<InheritedState> inheritedBy(Class<?> type) {
        return inherited.computeIfAbsent(type, InheritedState::of);
    }

    /** Returns the stored fields that can hold objects and that reflection may read. */
    public List<Field> referencesOf(Class<?> type) {
        return references.computeIfAbsent(
                type,
                absent -> ObjectShape.instanceFields(type).stream()
                        .filter(field -> DeclaredTypes.isSerialized(field)
                                && !field.getType().isPrimitive()
                                && field.trySetAccessible())
                        .toList());
    }

    public RecordShape ofRecord(Class<?> type) {
        return records.computeIfAbsent(type, RecordShape::of);
    }

    public ObjectShape ofObject(Class<?> type) {
        return objects.computeIfAbsent(type, ObjectShape::of);
    }

    /**
     * Records that the application has this class in a key. That allows reading keys with objects that are made without a
     * constructor, and with URLs, whose {@code hashCode} asks DNS.
     */
    public void use(Class<?> type) {
        used.add(type);
    }

    public boolean isUsed(Class<?> type) {
        return used.contains(type);
    }
}
