package io.concord.cache.objects;

import io.concord.cache.codec.reflect.HibernateValues;
import io.concord.cache.codec.reflect.LazyParts;
import io.concord.cache.codec.reflect.OwnFields;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Estimates the bytes of an object and of all that it refers to, for a JVM with compressed pointers. */
public final class HeapSize {
    private static final int HEADER = 16;
    private static final int REFERENCE = 4;

    /** The node and the slot of an element in a hash table. */
    private static final int NODE = 40;

    private static final int OF_JDK = 24;

    /** Each projection of Spring Data has its own proxy factory and interceptors. */
    private static final int PROJECTION = 700;

    /** The objects of these packages are small, unless {@link #ofJdk} knows their content. */
    private static final Pattern KNOWN = Pattern.compile("(java|sun)[.](lang|util|time|math|net|sql|nio|text|io)[.].*");

    private final Consumer<Class<?>> unknown;
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Object> open = new ArrayDeque<>();

    private HeapSize(Consumer<Class<?>> unknown) {
        this.unknown = unknown;
    }

    /**
     * Stops counting once the size exceeds the limit.
     *
     * @param unknown gets the classes that hide their content, such as images
     */
    public static long of(Object key, Object value, long limit, Consumer<Class<?>> unknown) {
        var walk = new HeapSize(unknown);
        walk.add(key);
        walk.add(value);
        long bytes = 0;
        while (!walk.open.isEmpty() && bytes <= limit) {
            try {
                bytes += walk.own(walk.open.pop());
            } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
                // Another thread may be changing a collection.
                bytes += OF_JDK;
            }
        }
        return bytes;
    }

    /** Constants, sessions and containers of beans exist without the cache. */
    private void add(@Nullable Object part) {
        if (part != null
                && !(part instanceof Enum)
                && (!(part instanceof AutoCloseable) || part instanceof ByteArrayOutputStream)
                && !(part instanceof ClassLoader)
                && seen.add(part)) {
            open.push(part);
        }
    }

    /** Returns the size of one object, and adds its parts. */
    private long own(Object object) throws ReflectiveOperationException {
        var type = object.getClass();
        if (object instanceof String text) {
            return OF_JDK + HEADER + (long) text.length() * (text.chars().allMatch(c -> c < 256) ? 1 : 2);
        }
        if (type.isArray()) {
            if (object instanceof Object[] elements) {
                Arrays.stream(elements).forEach(this::add);
            }
            return HEADER + (long) Array.getLength(object) * width(type.getComponentType());
        }
        if (HibernateValues.isCollection(object) || HibernateValues.isProxy(object)) {
            add(HibernateValues.isProxy(object) ? HibernateValues.targetOf(object) : HibernateValues.wrapped(object));
            return 2L * OF_JDK;
        }
        if (LazyParts.isNotLoaded(object)) {
            return 2L * OF_JDK;
        }
        var target = Projections.targetOf(object);
        if (target != null) {
            add(target);
            return PROJECTION;
        }
        var columns = Projections.columnsOf(object);
        if (columns != null) {
            columns.values().forEach(this::add);
            return OF_JDK + (long) NODE * columns.size();
        }
        var fields = OwnFields.of(type);
        long bytes = fields.areAll() ? HEADER : OF_JDK + ofJdk(object);
        for (var field : fields.readable()) {
            bytes += width(field.getType());
            // Through the fields that Hibernate adds, an entity reaches the whole mapping.
            if (!field.getType().isPrimitive() && !field.getName().startsWith("$$_")) {
                add(field.get(object));
            }
        }
        return bytes;
    }

    /** Returns the size of the content that the JDK hides. */
    private long ofJdk(Object object) {
        if (object instanceof Map<?, ?> map) {
            map.forEach((key, value) -> {
                add(key);
                add(value);
            });
            return (long) NODE * map.size();
        }
        if (object instanceof Collection<?> elements) {
            elements.forEach(this::add);
            return (long) (object instanceof Set ? NODE : REFERENCE) * elements.size();
        }
        if (object instanceof Optional<?> optional) {
            add(optional.orElse(null));
        } else if (object instanceof AtomicReference<?> reference) {
            add(reference.get());
        } else if (object instanceof Map.Entry<?, ?> entry) {
            add(entry.getKey());
            add(entry.getValue());
        } else if (object instanceof ByteArrayOutputStream bytes) {
            return bytes.size();
        } else if (OwnFields.of(object.getClass()).readable().isEmpty()
                && !KNOWN.matcher(object.getClass().getName()).matches()) {
            unknown.accept(object.getClass());
        }
        return object instanceof ByteBuffer buffer
                ? buffer.capacity()
                : object instanceof CharSequence text ? text.length() : 0;
    }

    private static int width(Class<?> type) {
        if (type == long.class || type == double.class) {
            return Long.BYTES;
        }
        if (type == char.class || type == short.class) {
            return Short.BYTES;
        }
        return type == byte.class || type == boolean.class ? 1 : REFERENCE;
    }
}
