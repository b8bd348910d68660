package io.concord.cache.codec.keys;

import io.concord.cache.codec.reflect.ComparedClass;
import io.concord.cache.codec.reflect.DeclaredTypes;
import io.concord.cache.codec.reflect.Immutables;
import io.concord.cache.codec.reflect.ObjectShape;
import io.concord.cache.codec.reflect.OwnFields;
import io.concord.cache.codec.reflect.RecordShape;
import io.concord.cache.codec.reflect.SimpleKeys;
import java.io.IOException;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.cache.CacheException;

/**
 * What {@code equals} compares in one class of the keys of local values. Only known code counts: that of the JDK and of some
 * libraries, the compiler's in a record, and code with an {@link EqualsProof}. Tests with other values cannot prove what any other
 * {@code equals} ignores, so the application must declare such a class.
 *
 * @param fields the compared fields
 * @param version describes all that another release could change in the names of its keys; empty if that is nothing
 */
record KeyClass(Kind kind, List<Field> fields, String version) {
    private static final String PAGES = "org.springframework.data.domain.";
    private static final Set<String> BY_FIELDS =
            Set.of(PAGES + "PageRequest", PAGES + "Unpaged", PAGES + "Sort", PAGES + "Sort$Order");
    private static final List<String> COLLECTIONS =
            List.of("java.", "com.google.common.collect.", "kotlin.collections.");

    /** They equal objects of other classes, so they have no proof. Those classes are ambiguous, except the JDK's map entries. */
    private static final Set<String> TUPLES =
            Set.of("org.apache.commons.lang3.tuple.ImmutablePair", "org.apache.commons.lang3.tuple.ImmutableTriple");

    enum Kind {
        /** Immutable, and without parts. */
        VALUE,
        /** Compares all its fields, which are final. */
        FIELDS,
        /** Compares all its fields, which may change. */
        PROVEN,
        /** Compares all its fields, as the application declares. */
        DECLARED,
        /** Has an {@code equals} that the application could declare. */
        UNDECLARED,
        /** Compares the arguments of a method. */
        ARGUMENTS,
        /** A list, set or map that keeps the contract of its interface. */
        COLLECTION,
        /** Another class of the JDK; the object decides. */
        JDK,
        UNKNOWN
    }

    static KeyClass of(Class<?> type, ExactKeys declared) {
        try {
            var kind = kindOf(type);
            if (kind == Kind.UNKNOWN && isNamedByFields(type)) {
                return ofOwnEquals(type, declared);
            }
            if (kind == Kind.UNKNOWN && isSingleton(type)) {
                return new KeyClass(Kind.PROVEN, List.of(), type.getName());
            }
            var fields = kind == Kind.FIELDS ? ObjectShape.instanceFields(type) : List.<Field>of();
            return fields.stream().allMatch(Field::trySetAccessible)
                    ? new KeyClass(kind, fields, versionOf(type, kind, fields))
                    : new KeyClass(Kind.UNKNOWN, List.of(), "");
        } catch (ReflectiveOperationException | IOException | CacheException | LinkageError e) {
            return new KeyClass(Kind.UNKNOWN, List.of(), "");
        }
    }

    /** Kotlin's {@code object} equals only itself, and is named by its constant. */
    private static boolean isSingleton(Class<?> type) throws NoSuchMethodException {
        return !Serializable.class.isAssignableFrom(type)
                && ObjectShape.constants(type).stream()
                        .map(Field::getName)
                        .toList()
                        .equals(List.of("INSTANCE"))
                && !ObjectShape.hasEquals(type);
    }

    private static boolean isNamedByFields(Class<?> type) throws NoSuchMethodException {
        if (Modifier.isAbstract(type.getModifiers())
                || !ObjectShape.hasEquals(type)
                || !OwnFields.of(type).areAll()) {
            return false;
        }
        return TUPLES.contains(type.getName())
                || (Stream.of(Collection.class, Map.class, Map.Entry.class)
                                .noneMatch(contract -> contract.isAssignableFrom(type))
                        && !ComparedClass.of(type).hasOwnForm());
    }

    private static KeyClass ofOwnEquals(Class<?> type, ExactKeys declared) throws IOException, NoSuchFieldException {
        boolean hasComponents = RecordShape.isRecord(type) && !RecordShape.lacksComponents(type);
        var fields = hasComponents
                ? componentsOf(type)
                : OwnFields.of(type).readable().stream()
                        .filter(DeclaredTypes::isSerialized)
                        .toList();
        boolean isProven = TUPLES.contains(type.getName()) || EqualsProof.holds(type, fields);
        if (!isProven && !declared.includes(type)) {
            return new KeyClass(Kind.UNDECLARED, List.of(), "");
        }
        var version = new StringBuilder(hasComponents ? "components" : "fields");
        for (Class<?> each = type; each != Object.class; each = each.getSuperclass()) {
            version.append(versionOf(each, Kind.FIELDS, ObjectShape.instanceFields(each)));
        }
        return new KeyClass(
                isProven ? Kind.PROVEN : Kind.DECLARED,
                fields,
                version.append(fields).toString());
    }

    /** Leaves out the properties in the body of a data class, which are no part of its name. */
    private static List<Field> componentsOf(Class<?> type) throws IOException, NoSuchFieldException {
        var fields = new ArrayList<Field>();
        for (var accessor : RecordShape.of(type).accessors()) {
            var field = type.getDeclaredField(type.isRecord() ? accessor.getName() : MethodCode.fieldOf(accessor));
            field.setAccessible(true);
            fields.add(field);
        }
        return fields;
    }

    private static Kind kindOf(Class<?> type) throws NoSuchMethodException, IOException {
        var name = type.getName();
        if (Immutables.isSimpleClass(type)) {
            return Kind.VALUE;
        }
        if (BY_FIELDS.contains(name) || (type.isRecord() && isPlainRecord(type))) {
            return Kind.FIELDS;
        }
        if (name.equals(SimpleKeys.CLASS) || name.equals(SimpleKeys.GENERATED)) {
            return Kind.ARGUMENTS;
        }
        if (List.class.isAssignableFrom(type) || Set.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) {
            var owner = type.getMethod("equals", Object.class).getDeclaringClass();
            return owner != Object.class && COLLECTIONS.stream().anyMatch(owner.getName()::startsWith)
                    ? Kind.COLLECTION
                    : Kind.UNKNOWN;
        }
        return !type.isArray() && KeyEquality.isOfJdk(type) ? Kind.JDK : Kind.UNKNOWN;
    }

    /**
     * The compiler's {@code equals} is final, but an application's can be, too. Only the compiler's puts the descriptor of its call
     * site into the class file. Without that file, as in a native image, the modifier decides.
     */
    private static boolean isPlainRecord(Class<?> type) throws NoSuchMethodException, IOException {
        var callSite = MethodType.methodType(boolean.class, type, Object.class);
        if (!Modifier.isFinal(type.getMethod("equals", Object.class).getModifiers())
                || Arrays.stream(type.getDeclaredMethods())
                        .anyMatch(method -> method.getName().equals("writeReplace")
                                || Arrays.equals(method.getParameterTypes(), callSite.parameterArray()))) {
            return false;
        }
        try (var file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return file == null
                    || new String(file.readAllBytes(), StandardCharsets.UTF_8)
                            .contains(callSite.toMethodDescriptorString());
        }
    }

    private static String versionOf(Class<?> type, Kind kind, List<Field> fields) {
        if (type.isEnum() && !KeyEquality.isOfJdk(type)) {
            return type.getName()
                    + Arrays.stream(type.getEnumConstants())
                            .map(constant -> ((Enum<?>) constant).name())
                            .sorted()
                            .toList();
        }
        if (kind != Kind.FIELDS && kind != Kind.ARGUMENTS) {
            // These two can equal an object of a subclass, which only the keys with a version expect.
            return type == BigDecimal.class || type == BigInteger.class ? type.getName() : "";
        }
        var parts = type.isRecord()
                ? Arrays.stream(type.getRecordComponents())
                        .map(part ->
                                part.getName() + " " + part.getGenericType().getTypeName())
                : fields.stream()
                        .map(part -> part.getName() + " " + part.getType().getName());
        var serialized = ObjectStreamClass.lookup(type);
        return type.getName() + parts.toList() + (serialized == null ? "" : serialized.getSerialVersionUID());
    }
}
