package io.concord.jcache.hibernate;

import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.hibernate.sql.results.jdbc.internal.CachedJdbcValuesMetadata;
import org.hibernate.type.BasicType;
import org.hibernate.type.descriptor.converter.spi.JpaAttributeConverter;
import org.hibernate.type.spi.TypeConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * Lets JVMs share the results of native queries. Such a result begins with the types of its columns, which belong to one session
 * factory, so they are stored by name. A type that Hibernate's registry lacks is a miss until this JVM has stored it once.
 * Thread-safe.
 */
final class ColumnTypes {
    /** The position of the types among the fields of the metadata. */
    private static final int TYPES = 1;

    private final Map<String, BasicType<?>> byName = new ConcurrentHashMap<>();

    private final Consumer<Throwable> log;

    ColumnTypes(Consumer<Throwable> log) {
        this.log = log;
    }

    /** Returns an item of the query cache with names in place of its types. */
    Object named(Object item) {
        try {
            return withNames(item);
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            log.accept(e);
            return item;
        }
    }

    /** Reverses {@link #named}. Returns null if a type is unknown. */
    @Nullable Object resolved(Object stored, TypeConfiguration registry) {
        try {
            return stored instanceof Map.Entry<?, ?> named
                    ? withTypes(named.getKey(), ((Object[]) named.getValue()).clone(), registry)
                    : stored;
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            log.accept(e);
            return null;
        }
    }

    private Object withNames(Object item) throws ReflectiveOperationException {
        var rows = HibernateItem.rows(item);
        if (rows.isEmpty() || !(rows.get(0) instanceof CachedJdbcValuesMetadata metadata)) {
            return item;
        }
        var fields = HibernateItem.fields(metadata);
        fields[TYPES] = Arrays.stream((BasicType<?>[]) fields[TYPES])
                .map(type -> type == null ? "" : remember(type))
                .toArray(String[]::new);
        return new SimpleImmutableEntry<>(withFirstRow(item, ""), fields);
    }

    private @Nullable Object withTypes(Object item, Object[] fields, TypeConfiguration registry)
            throws ReflectiveOperationException {
        var names = (String[]) fields[TYPES];
        var types = new BasicType<?>[names.length];
        for (int i = 0; i < names.length; i++) {
            if (!names[i].isEmpty()) {
                types[i] = find(names[i], registry);
                if (types[i] == null) {
                    return null;
                }
            }
        }
        fields[TYPES] = types;
        return withFirstRow(item, HibernateItem.construct(CachedJdbcValuesMetadata.class, fields));
    }

    private String remember(BasicType<?> type) {
        var converter = type.getValueConverter();
        var name = String.join(
                "|",
                type.getJavaTypeDescriptor().getTypeName(),
                Integer.toString(type.getJdbcType().getDefaultSqlTypeCode()),
                type.getJavaTypeDescriptor().getClass().getName(),
                converter instanceof JpaAttributeConverter<?, ?> own
                        ? own.getConverterJavaType().getTypeName()
                        : converter == null ? "" : converter.getClass().getName());
        byName.put(name, type);
        return name;
    }

    private @Nullable BasicType<?> find(String name, TypeConfiguration registry) {
        if (!byName.containsKey(name)) {
            var parts = name.split("[|]", -1);
            var column = registry.getJdbcTypeRegistry().findDescriptor(Integer.parseInt(parts[1]));
            registry.getJavaTypeRegistry().forEachDescriptor(java -> {
                if (column != null && parts[3].isEmpty() && java.getTypeName().equals(parts[0])) {
                    remember(registry.getBasicTypeRegistry().resolve(java, column));
                }
            });
        }
        return byName.get(name);
    }

    private static Object withFirstRow(Object item, Object first) throws ReflectiveOperationException {
        var rows = new ArrayList<Object>(HibernateItem.rows(item));
        rows.set(0, first);
        return HibernateItem.withRows(item, rows);
    }
}
