package io.concord.cache.codec.reflect;

import io.concord.jcache.codec.NullValues;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.util.Collection;
import java.util.Collections;
import java.util.Currency;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Recognizes objects that can never change, with all that they contain. In doubt, an object counts as mutable. */
public final class Immutables {
    private static final Set<Class<?>> SIMPLE = Set.of(
            String.class,
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            BigInteger.class,
            BigDecimal.class,
            UUID.class,
            URI.class,
            Locale.class,
            Currency.class,
            Class.class);

    private static final Pattern COLLECTION =
            Pattern.compile("java[.]util[.](ImmutableCollections[$].*|Collections[$](Empty|Singleton)(List|Set|Map))");
    /** Has no maps, because a read can change the order of a {@code LinkedHashMap}. */
    private static final Pattern VIEW =
            Pattern.compile("java[.]util[.]Collections[$]Unmodifiable(RandomAccessList|List|Set)");

    /** The fields of a record; empty if one of them cannot be read. */
    private static final ClassValue<Optional<List<Field>>> FIELDS = new ClassValue<>() {
        @Override
        protected Optional<List<Field>> computeValue(Class<?> type) {
            var fields = Stream.of(type.getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .toList();
            return fields.stream().allMatch(Field::trySetAccessible) ? Optional.of(fields) : Optional.empty();
        }
    };

    /** The compiler's {@code equals} of a record is final. Another one may ignore a component. */
    private static final ClassValue<Boolean> HAS_GENERATED_EQUALS = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            try {
                return Modifier.isFinal(type.getMethod("equals", Object.class).getModifiers());
            } catch (NoSuchMethodException e) {
                return false;
            }
        }
    };

    private final boolean isKey;
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>(4));

    private Immutables(boolean isKey) {
        this.isKey = isKey;
    }

    /** Returns whether a key of the application is immutable, and equal only to keys with the same stored form. */
    public static boolean isKey(Object key) {
        return isSimple(key) || key instanceof CanonicalKey || new Immutables(true).test(key);
    }

    /** Returns whether a value that was just decoded is immutable. No other code has the collections behind its unmodifiable views. */
    public static boolean isValue(Object decoded) {
        try {
            return new Immutables(false).test(decoded);
        } catch (LinkageError | StackOverflowError e) {
            return false;
        }
    }

    private boolean test(@Nullable Object object) {
        if (object == null || isSimple(object) || !seen.add(object)) {
            return true;
        }
        var type = object.getClass();
        if (type.isRecord()) {
            return testRecord(object);
        }
        if (object instanceof Optional<?> optional) {
            return test(optional.orElse(null));
        }
        if (COLLECTION.matcher(type.getName()).matches()
                || (!isKey && VIEW.matcher(type.getName()).matches() && !LazyParts.isNotLoaded(object))) {
            return object instanceof Map<?, ?> map
                    ? all(map.keySet()) && all(map.values())
                    : object instanceof Collection<?> elements && all(elements);
        }
        return isKey && type.getName().equals(SimpleKeys.CLASS) && all(SimpleKeys.arguments(object));
    }

    private static boolean isSimple(Object object) {
        return isSimpleClass(object.getClass());
    }

    public static boolean isSimpleClass(Class<?> type) {
        return SIMPLE.contains(type)
                || Enum.class.isAssignableFrom(type)
                || type.getName().equals(NullValues.CLASS)
                || (type.getPackageName().equals("java.time") && !Throwable.class.isAssignableFrom(type));
    }

    private boolean all(Collection<?> elements) {
        return elements.stream().allMatch(this::test);
    }

    /** Reads the fields, because an accessor may return a copy of a mutable one. */
    private boolean testRecord(Object record) {
        var fields = FIELDS.get(record.getClass());
        if (fields.isEmpty() || (isKey && !HAS_GENERATED_EQUALS.get(record.getClass()))) {
            return false;
        }
        try {
            for (var field : fields.get()) {
                if (!test(field.get(record))) {
                    return false;
                }
            }
            return true;
        } catch (IllegalAccessException e) {
            return false;
        }
    }
}
