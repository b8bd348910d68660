package io.concord.jcache.hibernate;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.hibernate.Version;
import org.hibernate.boot.Metadata;
import org.hibernate.cache.cfg.spi.DomainDataCachingConfig;
import org.hibernate.mapping.Collection;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Component;
import org.hibernate.mapping.IndexedCollection;
import org.hibernate.mapping.OneToMany;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;
import org.hibernate.mapping.Selectable;
import org.hibernate.mapping.SimpleValue;
import org.hibernate.mapping.ToOne;
import org.hibernate.mapping.Value;
import org.hibernate.type.BasicType;
import org.jspecify.annotations.Nullable;

/**
 * Digests of everything in a mapping that gives a cached value its meaning. Equal mappings have equal digests in every
 * JVM.
 *
 * <p>Hibernate stores the fields of an entry by position, and shared entries outlive the application. So the digest
 * covers fields, columns, types, converters, enum constants, restrictions, order, strategy and Hibernate's minor
 * version. An entry with another digest is a miss.
 */
final class Fingerprints {
    private static final String HIBERNATE = Version.getVersionString().replaceFirst("(\\d+\\.\\d+).*", "$1");

    private final Map<String, String> byRole = new TreeMap<>();
    private final UUID all;

    Fingerprints(Metadata metadata) {
        var description = new Description(metadata);
        metadata.getEntityBindings().stream()
                .sorted(Comparator.comparing(PersistentClass::getEntityName))
                .forEach(entity -> byRole.merge(
                        entity.getRootClass().getEntityName(),
                        digest(description.entity(entity)).toString(),
                        String::concat));
        metadata.getCollectionBindings()
                .forEach(collection -> byRole.put(
                        collection.getRole(),
                        digest(description.collection(collection)).toString()));
        all = digest(text(HIBERNATE, byRole));
    }

    /** Returns the fingerprint for query results, which can have parts of any entity. */
    UUID ofAll() {
        return all;
    }

    UUID ofRegion(List<DomainDataCachingConfig> roles, boolean structured) {
        var parts = roles.stream()
                .map(role -> text(
                        role.getAccessType().name(),
                        byRole.getOrDefault(role.getNavigableRole().getFullPath(), all.toString())));
        return digest(text(HIBERNATE, structured, parts.sorted().toList()));
    }

    private static String text(@Nullable Object... parts) {
        return Arrays.toString(parts);
    }

    private static UUID digest(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    private record Description(Metadata metadata) {
        String entity(PersistentClass entity) {
            return text(
                    entity.getEntityName(),
                    entity.getTable().getQualifiedTableName(),
                    entity.getDiscriminatorValue(),
                    entity.getWhere(),
                    entity.isVersioned() ? entity.getVersion().getName() : null,
                    value(entity.getIdentifier()),
                    properties(entity.getPropertyClosure()));
        }

        String collection(Collection collection) {
            return text(
                    collection.getRole(),
                    collection.getClass().getName(),
                    collection.getCollectionTable().getQualifiedTableName(),
                    collection.getWhere(),
                    collection.getManyToManyWhere(),
                    collection.getOrderBy(),
                    collection.getManyToManyOrdering(),
                    value(collection.getKey()),
                    value(collection.getElement()),
                    collection instanceof IndexedCollection indexed ? value(indexed.getIndex()) : null);
        }

        private List<String> properties(List<Property> properties) {
            return properties.stream()
                    .map(property -> text(
                            property.getName(),
                            property.isNaturalIdentifier(),
                            property.isLazy(),
                            value(property.getValue())))
                    .toList();
        }

        private String value(Value value) {
            if (value instanceof Collection collection) {
                return collection.getRole();
            }
            if (value instanceof OneToMany many) {
                return reference(many.getReferencedEntityName());
            }
            if (value instanceof Component component) {
                // Hibernate sorts the properties when it creates the type.
                return text(component.getType().getReturnedClass().getName(), properties(component.getProperties()));
            }
            return text(
                    value.getTable() == null ? null : value.getTable().getName(),
                    value.getSelectables().stream().map(Description::source).toList(),
                    value instanceof ToOne one
                            ? text(reference(one.getReferencedEntityName()), one.getReferencedPropertyName())
                            : type(value));
        }

        /** An association is cached as the id of its target. */
        private String reference(String name) {
            var target = metadata.getEntityBinding(name);
            return target == null ? name : text(name, target.getWhere(), value(target.getIdentifier()));
        }

        private static String source(Selectable selectable) {
            return text(selectable.getText(), selectable instanceof Column column ? column.getCustomRead() : null);
        }

        private static String type(Value value) {
            if (!(value.getType() instanceof BasicType<?> basic)) {
                return value.getType().getClass().getName();
            }
            var converter = value instanceof SimpleValue simple ? simple.getJpaAttributeConverterDescriptor() : null;
            return text(
                    basic.getJavaTypeDescriptor().getJavaType().getTypeName(),
                    basic.getJdbcType().getDefaultSqlTypeCode(),
                    converter == null
                            ? null
                            : converter.getAttributeConverterClass().getName(),
                    members(basic.getReturnedClass()));
        }

        /** Returns the constants of an enum, or the fields of an application's class that is stored in one column. */
        private static List<String> members(Class<?> type) {
            if (type.isEnum()) {
                return Arrays.stream(type.getEnumConstants())
                        .map(constant -> ((Enum<?>) constant).name())
                        .toList();
            }
            return type.getName().startsWith("java.")
                    ? List.of()
                    : Arrays.stream(type.getDeclaredFields())
                            .filter(field -> !Modifier.isStatic(field.getModifiers()))
                            .map(Field::toGenericString)
                            .sorted()
                            .toList();
        }
    }
}
