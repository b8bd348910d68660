package io.concord.jcache.codec;

import java.io.IOException;
import java.io.ObjectStreamClass;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What {@code equals} compares in one class of the keys of local values. Only known code counts: that of the JDK and of some
 * libraries, and the compiler's in a record. Tests with other values cannot prove what any other {@code equals} ignores.
 *
 * @param fields the compared fields of a {@link Kind#FIELDS}
 * @param version describes all that another release could change in the names of its keys; empty if that is nothing
 */
record KeyClass(Kind kind, List<Field> fields, String version) {
    private static final String PAGES = "org.springframework.data.domain.";
    private static final Set<String> BY_FIELDS =
            Set.of(PAGES + "PageRequest", PAGES + "Unpaged", PAGES + "Sort", PAGES + "Sort$Order");
    private static final List<String> COLLECTIONS =
            List.of("java.", "com.google.common.collect.", "kotlin.collections.");

    enum Kind {
        /** Immutable, and without parts. */
        VALUE,
        /** Compares all its fields, which are final. */
        FIELDS,
        /** Compares the arguments of a method. */
        ARGUMENTS,
        /** A list, set or map that keeps the contract of its interface. */
        COLLECTION,
        /** Another class of the JDK; the object decides. */
        JDK,
        UNKNOWN
    }

    static KeyClass of(Class<?> type) {
        try {
            var kind = kindOf(type);
            var fields = kind == Kind.FIELDS ? ObjectShape.instanceFields(type) : List.<Field>of();
            return fields.stream().allMatch(Field::trySetAccessible)
                    ? new KeyClass(kind, fields, versionOf(type, kind, fields))
                    : new KeyClass(Kind.UNKNOWN, List.of(), "");
        } catch (NoSuchMethodException | IOException e) {
            return new KeyClass(Kind.UNKNOWN, List.of(), "");
        }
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
