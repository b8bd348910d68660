package io.concord.jdbc;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.util.ConcurrentReferenceHashMap;

/**
 * The way to search the objects of one class in a result. Libraries are known by the names of their types, because they are optional.
 *
 * @param obstacle why a result with such an object is not cached; empty if it may be
 * @param fields the fields that can lead to more parts
 * @param hasHiddenState whether a superclass has state that only its methods can return
 */
record PartType(String obstacle, List<Field> fields, boolean hasHiddenState) {
    private static final Pattern HIDDEN = Pattern.compile("(java|javax|jdk|sun|org[.]hibernate)[.].*");
    private static final Pattern STATELESS =
            Pattern.compile("java[.](lang[.](Object|Record)|util[.]Abstract[A-Za-z]+)");

    /** These have all of their data, although some keep a reference to their connection or to the whole application. */
    private static final Set<String> COMPLETE = Set.of(
            "java.lang.String",
            "java.lang.Number",
            "java.lang.Boolean",
            "java.lang.Character",
            "java.lang.Enum",
            "java.lang.ClassLoader",
            "java.lang.Thread",
            "java.lang.System$Logger",
            "java.time.temporal.Temporal",
            "java.util.Date",
            "java.util.UUID",
            "java.sql.Array",
            "java.sql.SQLXML",
            "javax.sql.rowset.CachedRowSet",
            "javax.sql.rowset.serial.SerialBlob",
            "javax.sql.rowset.serial.SerialClob",
            "org.jooq.Record",
            "org.jooq.Result",
            "org.slf4j.Logger",
            "org.apache.commons.logging.Log",
            "org.apache.logging.log4j.Logger",
            "com.fasterxml.jackson.databind.ObjectMapper",
            "tools.jackson.databind.ObjectMapper");

    private static final Set<String> READERS = Set.of(
            "java.util.Iterator",
            "java.util.stream.BaseStream",
            "java.sql.Blob",
            "java.sql.Clob",
            "java.sql.Connection",
            "java.sql.ResultSet",
            "java.sql.Statement",
            "javax.sql.DataSource",
            "jakarta.persistence.EntityManager",
            "jakarta.persistence.EntityManagerFactory",
            "jakarta.persistence.Query",
            "org.hibernate.ScrollableResults",
            "org.hibernate.SharedSessionContract",
            "org.springframework.beans.factory.BeanFactory");

    private static final Set<String> MYBATIS_PROXIES = Set.of(
            "org.apache.ibatis.executor.loader.WriteReplaceInterface", "org.apache.ibatis.javassist.util.proxy.Proxy");

    private static final PartType PLAIN = new PartType("", List.of(), false);

    /** Has soft references. A {@link ClassValue} on a class of the JDK would keep the application's class loader for ever. */
    private static final Map<Class<?>, PartType> KNOWN = new ConcurrentReferenceHashMap<>();

    static PartType of(Class<?> type) {
        var known = KNOWN.get(type);
        return known != null ? known : KNOWN.computeIfAbsent(type, PartType::inspect);
    }

    /** Returns whether such an object needs no search. */
    boolean isPlain() {
        return obstacle.isEmpty() && fields.isEmpty() && !hasHiddenState;
    }

    private static PartType inspect(Class<?> type) {
        if (isComplete(type)) {
            return PLAIN;
        }
        var classes = Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .toList();
        var fields = classes.stream()
                .filter(each -> !isHidden(each))
                .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
                .filter(PartType::leadsToParts)
                .filter(Field::trySetAccessible)
                .toList();
        boolean hasHiddenState = classes.stream()
                .anyMatch(each ->
                        isHidden(each) && !STATELESS.matcher(each.getName()).matches());
        return new PartType(obstacleOf(type), fields, hasHiddenState);
    }

    private static String obstacleOf(Class<?> type) {
        if (namesOf(type).anyMatch(MYBATIS_PROXIES::contains)) {
            return "its result has a lazy association of MyBatis, whose tables are not seen. Set fetchType=eager";
        }
        return namesOf(type)
                .filter(READERS::contains)
                .map(name ->
                        "its result refers to a " + name + ", so it can read more data later. Return only the data")
                .findFirst()
                .orElse("");
    }

    private static boolean isHidden(Class<?> type) {
        return type.isArray()
                || HIDDEN.matcher(type.getName()).matches()
                || !type.getModule().isOpen(type.getPackageName(), PartType.class.getModule());
    }

    /** Hibernate's enhancement links each entity to the other entities of its session. */
    private static boolean leadsToParts(Field field) {
        return !Modifier.isStatic(field.getModifiers())
                && !isComplete(field.getType())
                && !field.getType().getName().equals("org.hibernate.engine.spi.ManagedEntity");
    }

    private static boolean isComplete(Class<?> type) {
        return type.isArray()
                ? isComplete(type.getComponentType())
                : type.isPrimitive() || namesOf(type).anyMatch(COMPLETE::contains);
    }

    /** Returns the names of a type and of all its supertypes. */
    private static Stream<String> namesOf(Class<?> type) {
        var parents =
                Stream.<Class<?>>concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()));
        return Stream.concat(Stream.of(type.getName()), parents.flatMap(PartType::namesOf));
    }
}
