package io.concord.cache.objects;

import io.concord.cache.codec.reflect.DeclaredTypes;
import io.concord.cache.codec.reflect.HibernateValues;
import io.concord.cache.codec.reflect.LazyParts;
import io.concord.cache.codec.reflect.ObjectShape;
import io.concord.cache.codec.text.Atoms;
import io.concord.core.protocol.readable.Excerpt;
import io.concord.core.protocol.readable.KnownClasses;
import io.concord.core.protocol.readable.ReadableValue;
import io.concord.core.protocol.readable.Structure;
import io.concord.core.protocol.readable.Structure.Kind;
import java.lang.reflect.Array;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Currency;
import java.util.Date;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the structure of a local value from its fields. It runs no code of the application, and loads nothing lazily. */
public final class LiveObjects {
    private static final int DEPTH_MAX = 12;
    private static final int OBJECTS_MAX = 5_000;

    private final Set<Object> enclosing = Collections.newSetFromMap(new IdentityHashMap<>());
    private int count;

    private LiveObjects() {}

    /** The result has secrets, so show only its {@link Excerpt}. */
    public static Structure of(Object value) {
        return value instanceof String text ? ReadableValue.ofText(text) : new LiveObjects().read(value);
    }

    private Structure read(@Nullable Object value) {
        count++;
        if (value == null || value instanceof String) {
            return value == null ? Structure.NULL : Structure.string((String) value);
        }
        var type = value.getClass().getName();
        if (value instanceof Enum<?> constant) {
            return Structure.literal(constant.getDeclaringClass().getName(), constant.name());
        }
        if (DeclaredTypes.isOfJdk(value.getClass()) && (Atoms.of(value) != null || hasPlainText(value))) {
            return Structure.literal(type, value);
        }
        if (count > OBJECTS_MAX || enclosing.size() > DEPTH_MAX) {
            return Structure.OMITTED;
        }
        if (!enclosing.add(value)) {
            return Structure.cycle(type);
        }
        try {
            return composed(value, type);
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            // The application may be changing a collection right now.
            return Structure.literal(type, "(not readable)");
        } finally {
            enclosing.remove(value);
        }
    }

    private static boolean hasPlainText(Object value) {
        return value instanceof Number
                || value instanceof Date
                || value instanceof Locale
                || value instanceof Currency
                || value instanceof URI
                || (value instanceof URL url && url.getProtocol().matches("https?|file|jar|ftp"))
                || value instanceof Path
                || value instanceof Class;
    }

    private Structure composed(Object value, String type) throws ReflectiveOperationException {
        if (value instanceof byte[] bytes) {
            return ReadableValue.ofBytes(ByteBuffer.wrap(bytes));
        }
        if (value.getClass().isArray()) {
            return all(
                    Kind.LIST,
                    "array",
                    IntStream.range(0, Array.getLength(value)).mapToObj(i -> Array.get(value, i)));
        }
        if (HibernateValues.isProxy(value)
                || (!DeclaredTypes.isOfJdk(value.getClass()) && LazyParts.isNotLoaded(value))) {
            return Structure.literal(type, "(lazy)");
        }
        if (value instanceof Optional<?> optional) {
            return all(Kind.TUPLE, type, optional.stream());
        }
        var elements = OwnElements.of(HibernateValues.isCollection(value) ? HibernateValues.wrapped(value) : value);
        if (elements != null) {
            return all(value instanceof Map ? Kind.MAP : Kind.LIST, type, elements);
        }
        if (DeclaredTypes.isOfJdk(value.getClass()) && (value instanceof Collection || value instanceof Map)) {
            return Structure.literal(type, "(a wrapper or view, which is not read)");
        }
        return DeclaredTypes.isOfJdk(value.getClass())
                        || value instanceof AutoCloseable
                        || HibernateValues.isCollection(value)
                        || Proxy.isProxyClass(value.getClass())
                ? Structure.literal(type, "(" + type + ")")
                : fields(value);
    }

    private Structure all(Kind kind, String type, Stream<?> parts) {
        return Structure.of(
                kind,
                type,
                parts.limit(2 * (Excerpt.PARTS_MAX + 1)).map(this::read).toList());
    }

    private Structure fields(Object value) throws IllegalAccessException {
        var parts = new ArrayList<Structure>();
        var type = value.getClass();
        for (var field : type.isRecord() ? List.of(type.getDeclaredFields()) : ObjectShape.instanceFields(type)) {
            if (DeclaredTypes.isSerialized(field) && !field.isSynthetic()) {
                parts.add(
                        (field.trySetAccessible() ? read(field.get(value)) : Structure.OMITTED).named(field.getName()));
            }
        }
        return KnownClasses.simplified(Structure.of(Kind.OBJECT, type.getName(), parts));
    }
}
