package io.concord.jcache.codec;

import java.io.File;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.Spliterator;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The data of a value as hashes, which are the same in each JVM. It reads fields, because many classes have no {@code equals}, or
 * compare only an id. A <i>path</i> such as {@code result.lines[].price} names a field of all objects in that place, and has no data.
 */
public final class ValueDigest {
    private static final String ROOT = "result";
    private static final int DEPTH_MAX = 100;
    private static final int OBJECTS_MAX = 200_000;

    /** The names of numbers that an object computes on first use. */
    private static final Pattern MEMO = Pattern.compile("(?i)_?(cached)?hash(code)?|memoized.*");

    /** The fields of these collections hold no data beside the elements. */
    private static final Pattern PLAIN_COLLECTION = Pattern.compile("(com[.]google[.]common|kotlin)[.].*");

    /** The JDK's classes whose text has all of their data. */
    private static final List<Class<?>> PRINTED = List.of(
            CharSequence.class,
            Number.class,
            Locale.class,
            Currency.class,
            URI.class,
            URL.class,
            Path.class,
            File.class,
            Charset.class,
            BitSet.class,
            AtomicBoolean.class,
            OptionalInt.class,
            OptionalLong.class,
            OptionalDouble.class,
            Class.class);

    private final boolean isLenient;
    private final MessageDigest sha = sha();
    private final IdentityHashMap<Object, Integer> enclosing = new IdentityHashMap<>();
    private final Map<String, Long> byPath = new HashMap<>();

    /** The reasons by the paths. */
    private final Map<String, String> unread = new TreeMap<>();

    private int objects;
    private long total;

    private ValueDigest(boolean isLenient) {
        this.isLenient = isLenient;
    }

    /** Covers every field but a {@link #MEMO}. Stops at the first {@link #obstacle}. */
    public static ValueDigest ofAll(Object value) {
        return new ValueDigest(false).of(value);
    }

    /** Also leaves out transient and lazy fields, and the order of elements. These can differ between two right results. */
    public static ValueDigest ofData(Object value) {
        return new ValueDigest(true).of(value);
    }

    private ValueDigest of(Object value) {
        total = read(value, ROOT, 0);
        return this;
    }

    /** Describes a part that cannot be read; empty if there is none. */
    public Optional<String> obstacle() {
        return unread.entrySet().stream().findFirst().map(part -> part.getKey() + " " + part.getValue());
    }

    /** Returns false if nothing can be compared. */
    public boolean isRead() {
        return isRead(ROOT);
    }

    /** Returns one hash of the whole value and of a text. */
    public long with(String salt) {
        return hash(salt, List.of(total));
    }

    /** Returns the paths with different data, apart from those that either value could not read. */
    public Set<String> differences(ValueDigest other) {
        var paths = new TreeSet<String>();
        Stream.concat(byPath.keySet().stream(), other.byPath.keySet().stream())
                .filter(path -> !byPath.getOrDefault(path, 0L).equals(other.byPath.getOrDefault(path, 0L)))
                .filter(path -> isRead(path) && other.isRead(path))
                .forEach(paths::add);
        return paths;
    }

    private boolean isRead(String path) {
        return unread.keySet().stream()
                .noneMatch(part -> path.equals(part) || path.startsWith(part + ".") || path.startsWith(part + "["));
    }

    /** @param position a hash of the map keys that lead here */
    private long read(@Nullable Object value, String path, long position) {
        if (unread.containsKey(ROOT) || (!isLenient && !unread.isEmpty())) {
            return 0;
        }
        if (++objects > OBJECTS_MAX) {
            return skip(ROOT, "has more than " + OBJECTS_MAX + " objects");
        }
        if (value == null) {
            return note("null", path, position);
        }
        var depth = enclosing.get(value);
        var text = depth != null ? "cycle " + (enclosing.size() - depth) : text(value);
        if (text != null) {
            return note(text, path, position);
        }
        if (enclosing.size() >= DEPTH_MAX) {
            return skip(path, "is nested too deeply");
        }
        enclosing.put(value, enclosing.size());
        try {
            return composed(value, path, position);
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            // Another thread may be changing a collection.
            return skip(path, "cannot be read: " + e.getClass().getName());
        } finally {
            enclosing.remove(value);
        }
    }

    /** Returns null for an object that has parts. */
    // Justification: applications cache these types.
    @SuppressWarnings("JavaUtilDate")
    private @Nullable String text(Object value) {
        var type = value.getClass();
        if (value instanceof Enum<?> constant) {
            return constant.getDeclaringClass().getName() + " " + constant.name();
        }
        if (value instanceof byte[] bytes) {
            return Arrays.toString(sha.digest(bytes));
        }
        var atom = Atoms.of(value);
        if (atom != null) {
            return atom.tag() + " " + atom.text(value);
        }
        if (!DeclaredTypes.isOfJdk(type) && !type.getName().startsWith("sun.")) {
            return null;
        }
        if (value instanceof Date date) {
            return type.getName() + " " + date.getTime() + " " + date;
        }
        if (value instanceof Calendar calendar) {
            return type.getName() + " " + calendar.getTimeInMillis() + " "
                    + calendar.getTimeZone().getID();
        }
        if (value instanceof TimeZone zone) {
            return type.getName() + " " + zone.getID() + " " + zone.getRawOffset();
        }
        if (value instanceof Pattern pattern) {
            return type.getName() + " " + pattern.flags() + " " + pattern;
        }
        return PRINTED.stream().anyMatch(printed -> printed.isInstance(value)) ? type.getName() + " " + value : null;
    }

    private long composed(Object value, String path, long position) throws ReflectiveOperationException {
        var type = value.getClass();
        if (HibernateValues.isProxy(value)) {
            var target = HibernateValues.targetOf(value);
            return target == null ? skip(path, "is lazy") : read(target, path, position);
        }
        if (HibernateValues.isNotLoaded(value)) {
            return skip(path, "is lazy");
        }
        if (HibernateValues.isCollection(value)) {
            return composed(HibernateValues.wrapped(value), path, position);
        }
        if (type.isArray()) {
            var elements = new ArrayList<@Nullable Object>();
            for (int i = 0; i < Math.min(Array.getLength(value), OBJECTS_MAX); i++) {
                elements.add(Array.get(value, i));
            }
            return elements(elements, path, position);
        }
        boolean isContainer = value instanceof Collection || value instanceof Map;
        if (isContainer
                && (DeclaredTypes.isOfJdk(type)
                        || PLAIN_COLLECTION.matcher(type.getName()).matches())) {
            return elements(value, path, position);
        }
        if (value instanceof Optional<?> optional) {
            return hash("optional", List.of(read(optional.orElse(null), path, position)));
        }
        if (value instanceof AtomicReference<?> reference && type == AtomicReference.class) {
            var content = reference.get();
            // Lombok's lazy getters fill such a reference.
            return content == null && isLenient
                    ? skip(path, "is lazy")
                    : hash("reference", List.of(read(content, path, position)));
        }
        if (value instanceof Map.Entry<?, ?> entry && DeclaredTypes.isOfJdk(type)) {
            return elements(Arrays.asList(entry.getKey(), entry.getValue()), path, position);
        }
        var fields = OwnFields.of(type);
        if (value instanceof AutoCloseable
                || Proxy.isProxyClass(type)
                || type.isHidden()
                || !(fields.areAll() || isContainer)) {
            return skip(path, "is a " + type.getName());
        }
        var parts = new ArrayList<Long>();
        parts.add(note(type.getName(), path, position));
        if (isContainer && !fields.areAll()) {
            parts.add(elements(value, path, position));
        }
        for (var field : fields.readable()) {
            if (isData(field)) {
                parts.add(
                        hash(field.getName(), List.of(read(field.get(value), path + "." + field.getName(), position))));
            }
        }
        return hash("object", parts);
    }

    private boolean isData(Field field) {
        boolean isMemo = (field.getType() == int.class || field.getType() == byte.class)
                && !Modifier.isFinal(field.getModifiers())
                && MEMO.matcher(field.getName()).matches();
        return !isMemo
                && (!isLenient
                        || (DeclaredTypes.isSerialized(field)
                                && !field.getName().contains("$")));
    }

    /** The order of a hash table differs between JVMs, so it does not count. */
    private long elements(Object container, String path, long position) {
        var keys = container instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) container;
        boolean isOrdered =
                !DeclaredTypes.isOfJdk(keys.getClass()) || keys.spliterator().hasCharacteristics(Spliterator.ORDERED);
        var inner = path + "[]";
        var parts = new ArrayList<Long>();
        if (container instanceof Map<?, ?> map) {
            map.forEach((key, element) -> {
                long ofKey = read(key, inner, position);
                parts.add(hash("entry", List.of(ofKey, read(element, inner, 31 * position + ofKey))));
            });
        } else {
            keys.forEach(element -> parts.add(read(element, inner, position)));
        }
        if (!isOrdered) {
            parts.sort(null);
        }
        var kind = container instanceof Map ? "map " : container instanceof Set ? "set " : "list ";
        note(kind + parts.size(), path, position);
        return hash(kind, parts);
    }

    private long note(String text, String path, long position) {
        long hash = hash(text, List.of());
        long mixed = (hash + position) * 0x9E3779B97F4A7C15L;
        byPath.merge(path, mixed ^ (mixed >>> Integer.SIZE), Long::sum);
        return hash;
    }

    private long skip(String path, String reason) {
        unread.put(path, reason);
        return 0;
    }

    /** Uses SHA-256, so that no user can choose a text that looks like the old one. */
    private long hash(String text, List<Long> parts) {
        var bytes = ByteBuffer.allocate(Integer.BYTES + Long.BYTES * parts.size() + Character.BYTES * text.length());
        bytes.putInt(parts.size());
        parts.forEach(bytes::putLong);
        bytes.asCharBuffer().put(text);
        return ByteBuffer.wrap(sha.digest(bytes.array())).getLong();
    }

    private static MessageDigest sha() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
