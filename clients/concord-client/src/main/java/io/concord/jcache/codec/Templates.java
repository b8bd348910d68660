package io.concord.jcache.codec;

import io.concord.core.model.Entry;
import java.io.Externalizable;
import java.io.Serializable;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Copies decoded values without decoding them again. It accepts only values whose deserialization just sets fields: trees of
 * serializable beans, {@code ArrayList}s, {@code Date}s and immutable objects. Thread-safe.
 */
public final class Templates {
    private static final Set<String> HOOKS =
            Set.of("readObject", "readObjectNoData", "readResolve", "writeObject", "writeReplace");

    private final Map<Class<?>, Optional<Bean>> beans = new ConcurrentHashMap<>();

    /** The state of a mutable object. It shares only immutable parts with that object and with its copies. */
    public abstract static class Template {
        private Template() {}

        public abstract Object newCopy();
    }

    private record Bean(Constructor<?> blank, List<Field> fields) {}

    /**
     * Returns null if only decoding can copy the value.
     *
     * @param decoded the entry's value, which the application has not seen yet
     */
    public @Nullable Template of(Entry entry, Object decoded) {
        // A format of the application may do more than set fields.
        boolean hasOwnFormat =
                LongKeys.valueOf(entry.key(), entry.value()).contentType().equals(TaggedValueCodec.CONTENT_TYPE);
        return hasOwnFormat ? of(decoded) : null;
    }

    @Nullable Template of(Object decoded) {
        try {
            return template(decoded, Collections.newSetFromMap(new IdentityHashMap<>()));
        } catch (IllegalAccessException | LinkageError | StackOverflowError e) {
            return null;
        }
    }

    private @Nullable Template template(Object object, Set<Object> seen) throws IllegalAccessException {
        if (!seen.add(object)) {
            return null;
        }
        if (object.getClass() == Date.class) {
            return new OfDate((Date) object);
        }
        if (object.getClass() == ArrayList.class) {
            var elements = ((List<?>) object).toArray();
            return replaceMutable(elements, seen) ? new OfList(elements) : null;
        }
        var bean = beans.computeIfAbsent(object.getClass(), Templates::bean).orElse(null);
        if (bean == null) {
            return null;
        }
        var values = new Object[bean.fields().size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = bean.fields().get(i).get(object);
        }
        return replaceMutable(values, seen) ? new OfBean(bean, values) : null;
    }

    /** Replaces each mutable part by its template. Returns false if a part has none. */
    private boolean replaceMutable(@Nullable Object[] parts, Set<Object> seen) throws IllegalAccessException {
        for (int i = 0; i < parts.length; i++) {
            var part = parts[i];
            // The test for values trusts unmodifiable views, but a bean can have the list behind its view.
            if (part != null && !Immutables.isKey(part)) {
                parts[i] = template(part, seen);
                if (parts[i] == null) {
                    return false;
                }
            }
        }
        return true;
    }

    private static Optional<Bean> bean(Class<?> type) {
        if (type == Object.class || type.isArray() || Externalizable.class.isAssignableFrom(type)) {
            return Optional.empty();
        }
        for (var each = type; each != Object.class; each = each.getSuperclass()) {
            if (DeclaredTypes.isOfJdk(each) || !Serializable.class.isAssignableFrom(each)) {
                return Optional.empty();
            }
        }
        try {
            var fields = ObjectShape.instanceFields(type);
            return Collections.disjoint(ComparedClass.of(type).methods(), HOOKS)
                            && fields.stream().allMatch(Field::trySetAccessible)
                    ? Optional.of(new Bean(ObjectShape.blank(type), fields))
                    : Optional.empty();
        } catch (ReflectiveOperationException | RuntimeException e) {
            return Optional.empty();
        }
    }

    /** Returns a new copy for a template, and any other object as it is. */
    private static @Nullable Object copyOf(@Nullable Object part) {
        return part instanceof Template template ? template.newCopy() : part;
    }

    private static final class OfDate extends Template {
        private final Instant time;

        OfDate(Date date) {
            this.time = date.toInstant();
        }

        @Override
        public Object newCopy() {
            return Date.from(time);
        }
    }

    private static final class OfList extends Template {
        private final @Nullable Object[] elements;

        OfList(@Nullable Object[] elements) {
            this.elements = elements;
        }

        @Override
        public Object newCopy() {
            var copy = new ArrayList<@Nullable Object>(elements.length);
            for (var element : elements) {
                copy.add(copyOf(element));
            }
            return copy;
        }
    }

    private static final class OfBean extends Template {
        private final Bean bean;
        private final @Nullable Object[] values;

        OfBean(Bean bean, @Nullable Object[] values) {
            this.bean = bean;
            this.values = values;
        }

        @Override
        public Object newCopy() {
            try {
                var copy = bean.blank().newInstance();
                for (int i = 0; i < values.length; i++) {
                    bean.fields().get(i).set(copy, copyOf(values[i]));
                }
                return copy;
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("the accessible fields of a bean cannot be set", e);
            }
        }
    }
}
