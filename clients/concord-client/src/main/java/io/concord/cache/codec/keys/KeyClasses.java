package io.concord.cache.codec.keys;

import io.concord.cache.codec.reflect.CanonicalKey;
import io.concord.cache.codec.reflect.DeclaredTypes;
import io.concord.cache.codec.reflect.HibernateValues;
import io.concord.cache.codec.reflect.LazyParts;
import io.concord.cache.codec.reflect.OwnFields;
import io.concord.cache.codec.reflect.RecordShape;
import io.concord.cache.codec.reflect.SimpleKeys;
import io.concord.cache.codec.text.KeyAtoms;
import io.concord.cache.codec.text.KeyTags;
import java.lang.reflect.Field;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Currency;
import java.util.Date;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides whether all keys that equal a given one have its name. It examines each class once. Thread-safe. */
final class KeyClasses {
    /** Limits the combinations of classes. Keys with further ones count as ambiguous. */
    private static final int VERSIONS_MAX = 256;

    /** A list and its elements are levels of their own here, also inside a serialized object. */
    private static final int DEPTH_MAX = 2 * KeyTags.DEPTH_MAX;

    private final Map<Class<?>, KeyClass> classes = new ConcurrentHashMap<>();
    private final Map<Set<Class<?>>, Long> versions = new ConcurrentHashMap<>();
    private final ExactKeys declared;

    KeyClasses(ExactKeys declared) {
        this.declared = declared;
    }

    /**
     * @param ambiguity why an equal key may have another name; null if it cannot
     * @param version a hash of the key's classes that a release can change; 0 if it has none, or is ambiguous
     * @param isDeclared whether it relies on a declaration of the application
     * @param hasPair whether a part equals a map entry of the JDK
     * @param isOnlyLocal whether a shared cache has no name for it
     */
    record Verdict(
            @Nullable String ambiguity,
            long version,
            boolean isMutable,
            boolean isDeclared,
            boolean hasPair,
            boolean isOnlyLocal) {
        static final Verdict SIMPLE = new Verdict(null, 0, false, false, false, false);
    }

    Verdict examine(Object key) {
        if (key instanceof String || key instanceof Long || key instanceof Integer || key instanceof CanonicalKey) {
            return Verdict.SIMPLE;
        }
        var walk = new Walk();
        walk.visit(key, 0);
        return walk.verdict();
    }

    private KeyClass of(Class<?> type) {
        return classes.computeIfAbsent(type, first -> KeyClass.of(type, declared));
    }

    /** Returns the setting that declares the classes of a key; empty if the key would still be ambiguous. */
    Optional<String> declarationOf(Object key) {
        var walk = new Walk();
        walk.visit(key, 0);
        var names = walk.undeclared.stream()
                .flatMap(type -> DeclaredTypes.reachableFrom(type).stream())
                .filter(type -> of(type).kind() == KeyClass.Kind.UNDECLARED)
                .map(Class::getName)
                .distinct()
                .sorted()
                .toList();
        return walk.ambiguity != null || names.isEmpty() ? Optional.empty() : Optional.of(declared.lineWith(names));
    }

    /** Includes the declared types, so that a null or an empty list makes no other version. */
    private long versionOf(Set<Class<?>> used) {
        var text = used.stream()
                .flatMap(type -> DeclaredTypes.reachableFrom(type).stream())
                .map(type -> of(type).version())
                .distinct()
                .sorted()
                .collect(Collectors.joining(";"));
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits();
    }

    /** One pass through the parts of a key. */
    private final class Walk {
        private final Set<Class<?>> versioned = new HashSet<>();
        private final List<String> texts = new ArrayList<>();
        private final List<String> constants = new ArrayList<>();
        private final List<Class<?>> undeclared = new ArrayList<>();
        private final Set<Object> objects = Collections.newSetFromMap(new IdentityHashMap<>(2));
        private @Nullable Class<?> dateClass;
        private @Nullable String ambiguity;
        private boolean isMutable;
        private boolean isDeclared;
        private boolean hasPair;
        private boolean hasEntry;
        private boolean isOnlyLocal;
        private boolean storesHash;
        private boolean hasHashOfJvm;

        Verdict verdict() {
            if (ambiguity == null && !undeclared.isEmpty()) {
                distrust(undeclared.get(0));
            }
            if (ambiguity == null && hasPair && (hasEntry || isOnlyLocal)) {
                ambiguity = "a key mixes a pair of Apache Commons with a map entry or a data class";
            }
            if (ambiguity == null && storesHash && hasHashOfJvm) {
                ambiguity = "a key stores its hash code, which differs between JVMs for an enum or a class";
            }
            if (ambiguity == null && !Collections.disjoint(texts, constants)) {
                // Java serialization writes the text as a reference if it is the very object that names the constant.
                ambiguity = "a key holds an enum constant and its name";
            }
            if (ambiguity == null && versions.size() >= VERSIONS_MAX && !isKnown()) {
                ambiguity = "the keys have more than " + VERSIONS_MAX + " combinations of classes";
            }
            long version = ambiguity != null || versioned.isEmpty()
                    ? 0
                    : versions.computeIfAbsent(versioned, KeyClasses.this::versionOf);
            return new Verdict(ambiguity, version, isMutable, isDeclared, hasPair, isOnlyLocal);
        }

        private boolean isKnown() {
            return versioned.isEmpty() || versions.containsKey(versioned);
        }

        void visit(@Nullable Object part, int depth) {
            if (part == null || ambiguity != null) {
                return;
            }
            if (part instanceof String text) {
                texts.add(text);
                return;
            }
            if (part instanceof Enum<?> constant) {
                constants.add(constant.name());
            }
            var type = part instanceof Enum<?> constant ? constant.getDeclaringClass() : part.getClass();
            var known = of(type);
            if (!known.version().isEmpty()) {
                versioned.add(type);
            }
            if (depth > DEPTH_MAX) {
                ambiguity = "a key is nested too deeply";
                return;
            }
            if (HibernateValues.isProxy(part) || LazyParts.isNotLoaded(part)) {
                distrust(type);
                return;
            }
            switch (known.kind()) {
                case VALUE -> hasHashOfJvm |= part instanceof Enum || part instanceof Class || part instanceof Currency;
                case FIELDS -> visitFields(part, known.fields(), depth + 1);
                case PROVEN, DECLARED -> visitObject(part, known, depth + 1);
                case UNDECLARED -> undeclared.add(type);
                case ARGUMENTS -> visitArguments(SimpleKeys.arguments(part), depth + 1);
                case COLLECTION -> visitCollection(part, depth + 1);
                case JDK -> visitOfJdk(part, depth + 1);
                case UNKNOWN -> distrust(part.getClass());
            }
        }

        private void visitFields(Object owner, List<Field> fields, int depth) {
            // The list of a Sort counts as immutable. If it changes all the same, so does the key's hash code.
            boolean wasMutable = isMutable;
            try {
                for (var field : fields) {
                    if (!field.getType().isPrimitive()) {
                        visit(field.get(owner), depth);
                    }
                }
            } catch (IllegalAccessException e) {
                distrust(owner.getClass());
            }
            isMutable = owner instanceof Record ? isMutable : wasMutable;
        }

        private void visitObject(Object owner, KeyClass type, int depth) {
            if (!objects.add(owner)) {
                return;
            }
            isMutable = true;
            isDeclared |= type.kind() == KeyClass.Kind.DECLARED;
            isOnlyLocal |= RecordShape.lacksComponents(owner.getClass());
            hasHashOfJvm |= type.fields().isEmpty();
            hasPair |= owner instanceof Map.Entry;
            for (var field : type.fields()) {
                var value = OwnFields.read(owner, field);
                storesHash |= value instanceof Integer
                        && field.getName().toLowerCase(Locale.ROOT).contains("hash");
                // Of all equal arrays, only that of the field's own type is exact.
                visitArguments(
                        value instanceof Object[] array && array.getClass() == field.getType()
                                ? Arrays.asList(array)
                                : Collections.singletonList(value),
                        depth);
            }
        }

        /** Arrays of objects are ambiguous, because a {@code String[]} equals an {@code Object[]} here. */
        private void visitArguments(List<@Nullable Object> arguments, int depth) {
            for (var argument : arguments) {
                if (argument != null && argument.getClass().isArray() && !(argument instanceof Object[])) {
                    isMutable = true;
                } else {
                    visit(argument, depth);
                }
            }
        }

        private void visitCollection(Object collection, int depth) {
            isMutable |= !collection.getClass().getName().startsWith("java.util.ImmutableCollections$");
            if ((collection instanceof SortedSet<?> set && set.comparator() != null)
                    || (collection instanceof SortedMap<?, ?> sorted && sorted.comparator() != null)) {
                ambiguity = "a key is or holds a set or map whose comparator may take different elements for the same";
            } else if (collection instanceof Map<?, ?> map) {
                map.forEach((key, value) -> {
                    visit(key, depth);
                    visit(value, depth);
                });
            } else {
                ((Collection<?>) collection).forEach(element -> visit(element, depth));
            }
        }

        private void visitOfJdk(Object part, int depth) {
            if (part instanceof Optional<?> optional) {
                visit(optional.orElse(null), depth);
                return;
            }
            isMutable = true;
            if (part instanceof Map.Entry<?, ?> entry) {
                hasEntry = true;
                visit(entry.getKey(), depth);
                visit(entry.getValue(), depth);
            } else if (part instanceof Date) {
                if (dateClass != null && dateClass != part.getClass()) {
                    ambiguity = "a key mixes the classes of its dates";
                }
                dateClass = part.getClass();
            } else if (part instanceof URL || KeyAtoms.of(part) == null) {
                distrust(part.getClass());
            }
        }

        private void distrust(Class<?> type) {
            ambiguity = "a key is or holds a " + type.getName() + ", and an equal one may have other data;"
                    + " use its id, or a record without an equals of its own";
        }
    }
}
