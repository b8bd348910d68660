package io.concord.cache.codec.serial;

import io.concord.cache.codec.filter.AllowList;
import io.concord.cache.codec.reflect.Classes;
import io.concord.cache.codec.reflect.LazyParts;
import io.concord.cache.codec.reflect.ObjectShape;
import io.concord.cache.codec.reflect.OwnFields;
import io.concord.cache.codec.reflect.RecordShape;
import io.concord.cache.codec.reflect.Views;
import io.concord.cache.codec.text.KeyAtoms;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes an object to a null stream, to find all its classes that may not be written. */
final class RefusedClasses extends ObjectOutputStream {
    private final AllowList allowed;
    private final boolean isKey;
    private final Set<Class<?>> classes = new HashSet<>();

    private RefusedClasses(AllowList allowed, boolean isKey) throws IOException {
        super(OutputStream.nullOutputStream());
        this.allowed = allowed;
        this.isKey = isKey;
        enableReplaceObject(true);
    }

    /**
     * Returns these classes, as far as the object can be written.
     *
     * @param isKey whether the object is a key, whose classes need not be serializable
     */
    static Set<Class<?>> in(Object object, AllowList allowed, boolean isKey) {
        try (var out = new RefusedClasses(allowed, isKey)) {
            try {
                out.writeObject(object);
            } catch (IOException | RuntimeException | StackOverflowError e) {
                // The classes that were found before the failure are returned.
            }
            return out.classes;
        } catch (IOException e) {
            throw new IllegalStateException("writing to a null stream does not fail", e);
        }
    }

    @Override
    protected @Nullable Object replaceObject(Object object) {
        if (LazyParts.isNotLoaded(object) || (isKey && KeyAtoms.of(object) != null)) {
            return null;
        }
        if (object instanceof Serializable) {
            return object;
        }
        var copy = Views.copyOf(object);
        return copy == null && isKey ? parts(object) : copy;
    }

    private Object[] parts(Object object) {
        if (object instanceof Optional<?> optional) {
            return optional.stream().toArray();
        }
        var type = object.getClass();
        if (OwnFields.of(type).readable().stream()
                .map(field -> OwnFields.read(object, field))
                .anyMatch(value -> value != null && LazyParts.isNotLoaded(value))) {
            // Its equals may load the field, although the key does not compare this object.
            annotateClass(type);
            return new Object[0];
        }
        var parts = RecordShape.isRecord(type)
                ? RecordShape.of(type).components(object)
                : ObjectShape.of(type).parts(object);
        annotateClass(type);
        return parts.toArray();
    }

    @Override
    protected void annotateClass(Class<?> type) {
        if (!allowed.allows(type)) {
            classes.add(Classes.element(type));
        }
    }
}
