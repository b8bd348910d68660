package io.concord.cache.objects;

import io.concord.cache.codec.reflect.DeclaredTypes;
import io.concord.cache.codec.reflect.HibernateValues;
import io.concord.cache.codec.reflect.LazyParts;
import io.concord.cache.codec.reflect.OwnFields;
import io.concord.cache.codec.text.Atoms;
import io.concord.core.format.Sha256;
import java.io.File;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.URL;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.Deque;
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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads each object of a value once, and without recursion. For one use by one thread. */
final class ValueGraph {
    private static final String ROOT = ValuePath.ROOT.toString();
    private static final int REFERENCES_MAX = 200_000;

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

    final Node root;

    /** See {@link ValueDigest#isAttached}. */
    boolean isAttached;

    private final boolean isLenient;
    private final MessageDigest sha = Sha256.newDigest();
    private final Map<Class<?>, IdentityHashMap<Object, Node>> knownByView = new HashMap<>();
    private final Deque<Due> due = new ArrayDeque<>();

    /** The reasons by the paths. */
    private final Map<String, String> unread = new TreeMap<>();

    private int references;

    /** An object, or a field or map entry of one. {@link GraphHash} reads its text and parts, {@link PathHashes} its label and links. */
    static final class Node {
        String text;
        List<Node> parts;
        boolean isOrdered = true;

        /** The class or size of an object that has parts. */
        String label = "";

        final List<Link> links = new ArrayList<>();
        boolean isRead = true;

        /** Covers all parts that lead to no cycle. */
        long hash;

        Node(String text, Node... parts) {
            this.text = text;
            this.parts = List.of(parts);
        }
    }

    /**
     * A reference to another object.
     *
     * @param step continues a path, such as {@code .price} or {@code []}
     * @param key the key if the target is a value of a map
     */
    record Link(String step, Node target, @Nullable Node key) {}

    /**
     * An object that the walk has found, but has not read yet. Its node is still empty.
     *
     * @param view the interface of the projection that shows the object or its elements; {@code Object} if there is none
     */
    private record Due(Object value, Node node, ValuePath path, Class<?> view) {
        Due as(Class<?> other) {
            return new Due(value, node, path, other);
        }
    }

    /** @param isLenient whether to leave out transient fields, and to continue after a part that cannot be read */
    ValueGraph(Object value, boolean isLenient) {
        this.isLenient = isLenient;
        this.root = nodeOf(value, ValuePath.ROOT, Object.class);
        while (!due.isEmpty() && !unread.containsKey(ROOT) && (isLenient || unread.isEmpty())) {
            var next = due.remove();
            try {
                read(next);
            } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
                // Another thread may be changing a collection.
                skip(next, "cannot be read: " + e.getClass().getName());
            }
            if (references > REFERENCES_MAX) {
                unread.put(ROOT, "has more than " + REFERENCES_MAX + " objects");
            }
        }
        root.isRead = !unread.containsKey(ROOT);
    }

    int references() {
        return references;
    }

    Optional<String> obstacle() {
        return unread.entrySet().stream().findFirst().map(part -> part.getKey() + " " + part.getValue());
    }

    private Node nodeOf(@Nullable Object value, ValuePath path, Class<?> view) {
        if (++references > REFERENCES_MAX) {
            throw new IllegalStateException("the value is too large");
        }
        if (value == null) {
            return new Node("null");
        }
        var known = knownByView.computeIfAbsent(view, first -> new IdentityHashMap<>());
        return known.computeIfAbsent(HibernateValues.unproxied(value), first -> {
            var node = new Node("");
            due.add(new Due(first, node, path, view));
            return node;
        });
    }

    private Node link(Due owner, String step, @Nullable Object value, @Nullable Node key) {
        var target = nodeOf(value, owner.path().then(step), owner.view());
        owner.node().links.add(new Link(step, target, key));
        return target;
    }

    private void read(Due object) throws ReflectiveOperationException {
        var value = object.value();
        var type = value.getClass();
        var text = text(value);
        if (text != null) {
            object.node().text = text;
        } else if (LazyParts.isNotLoaded(value)) {
            readUnloaded(object);
        } else if (HibernateValues.isCollection(value)) {
            var wrapped = HibernateValues.wrapped(value);
            if (isContainer(wrapped)) {
                read(new Due(wrapped, object.node(), object.path(), object.view()));
            } else {
                skip(object, "is a " + type.getName());
            }
        } else if (!readProjected(object)) {
            readParts(value instanceof Map ? object.as(Object.class) : object);
        }
    }

    /** An association that has read nothing has no data that could be stale, apart from its owner's or its target's id. */
    private void readUnloaded(Due object) {
        var association = isLenient ? null : HibernateValues.untouched(object.value());
        if (association == null) {
            skip(object, "is lazy");
        } else {
            isAttached |= association.isAttached();
            readContent(object.as(Object.class), "unloaded " + association.name(), association.id());
        }
    }

    /** Returns false unless the object is a projection, a tuple, or the target of a projection that shows known properties. */
    private boolean readProjected(Due object) throws ReflectiveOperationException {
        var target = Projections.targetOf(object.value());
        if (target != null) {
            var view = Projections.viewOf(object.value());
            // A field that the projection hides may change without an eviction.
            readContent(object.as(isLenient ? view : Object.class), "projection " + view.getName(), target);
            return true;
        }
        var columns = Projections.columnsOf(object.value());
        var properties = columns != null ? columns : Projections.shownBy(object.view(), object.value());
        if (properties == null) {
            return false;
        }
        var views = Projections.propertiesOf(object.view());
        var parts = new ArrayList<Node>();
        properties.forEach((name, property) -> parts.add(new Node(
                name, link(object.as(views.getOrDefault(name, Object.class)), "." + name, property, null))));
        object.node().text = "properties " + object.value().getClass().getName();
        object.node().parts = parts;
        return true;
    }

    private void readParts(Due object) throws IllegalAccessException {
        var value = object.value();
        var type = value.getClass();
        if (type.isArray()) {
            var elements = IntStream.range(0, Math.min(Array.getLength(value), REFERENCES_MAX))
                    .mapToObj(i -> Array.get(value, i));
            readElements(object, elements.toList(), object.node());
        } else if (isContainer(value)
                && (DeclaredTypes.isOfJdk(type)
                        || PLAIN_COLLECTION.matcher(type.getName()).matches())) {
            readElements(object, value, object.node());
        } else if (value instanceof Optional<?> optional) {
            readContent(object, "optional", optional.orElse(null));
        } else if (value instanceof AtomicReference<?> reference && type == AtomicReference.class) {
            readReference(object, reference.get());
        } else if (value instanceof Map.Entry<?, ?> entry && DeclaredTypes.isOfJdk(type)) {
            readElements(object, Arrays.asList(entry.getKey(), entry.getValue()), object.node());
        } else {
            readFields(object.as(Object.class));
        }
    }

    private static boolean isContainer(Object value) {
        return value instanceof Collection || value instanceof Map;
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

    private void readReference(Due reference, @Nullable Object content) {
        // Lombok's lazy getters fill such a reference.
        if (content == null && isLenient) {
            skip(reference, "is lazy");
        } else {
            readContent(reference, "reference", content);
        }
    }

    private void readContent(Due wrapper, String kind, @Nullable Object content) {
        wrapper.node().text = kind;
        wrapper.node().parts = List.of(link(wrapper, "", content, null));
    }

    private void readFields(Due object) throws IllegalAccessException {
        var value = object.value();
        var type = value.getClass();
        var fields = OwnFields.of(type);
        if (value instanceof AutoCloseable
                || Proxy.isProxyClass(type)
                || type.isHidden()
                || !(fields.areAll() || isContainer(value))) {
            skip(object, "is a " + type.getName());
            return;
        }
        var parts = new ArrayList<>(List.of(new Node(type.getName())));
        if (!fields.areAll()) {
            var elements = new Node("");
            readElements(object, value, elements);
            parts.add(elements);
        }
        for (var field : fields.readable()) {
            if (isData(field)) {
                parts.add(new Node(field.getName(), link(object, "." + field.getName(), field.get(value), null)));
            }
        }
        object.node().text = "object";
        object.node().label += type.getName();
        object.node().parts = parts;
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
    private void readElements(Due owner, Object container, Node node) {
        var keys = container instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) container;
        var parts = new ArrayList<Node>();
        if (container instanceof Map<?, ?> map) {
            map.forEach((key, element) -> {
                var ofKey = link(owner, "[]", key, null);
                parts.add(new Node("entry", ofKey, link(owner, "[]", element, ofKey)));
            });
        } else {
            keys.forEach(element -> parts.add(link(owner, "[]", element, null)));
        }
        node.isOrdered =
                !DeclaredTypes.isOfJdk(keys.getClass()) || keys.spliterator().hasCharacteristics(Spliterator.ORDERED);
        node.text = container instanceof Map ? "map " : container instanceof Set ? "set " : "list ";
        node.parts = parts;
        owner.node().label = node.text + parts.size();
    }

    private void skip(Due object, String reason) {
        object.node().isRead = false;
        unread.put(object.path().toString(), reason);
    }
}
