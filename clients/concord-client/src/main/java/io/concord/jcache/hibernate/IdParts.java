package io.concord.jcache.hibernate;

import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.URL;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.Objects;
import java.util.TimeZone;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.proxy.HibernateProxy;
import org.hibernate.type.BasicType;
import org.hibernate.type.ComponentType;
import org.hibernate.type.CustomType;
import org.hibernate.type.EntityType;
import org.hibernate.type.Type;
import org.hibernate.type.UserComponentType;
import org.hibernate.type.descriptor.converter.spi.BasicValueConverter;
import org.hibernate.type.descriptor.java.SerializableJavaType;
import org.jspecify.annotations.Nullable;

/**
 * Disassembles and hashes an id as Hibernate does, except where the result would depend on the JVM or on the caller's spelling.
 */
record IdParts(SessionFactoryImplementor sessions, IdSpelling spelling) {
    /** An entity's hash below this is a literal in its code. */
    private static final int LITERAL_MAX = 128;

    record Part(@Nullable Object value, int hash) {}

    Part of(Type type, @Nullable Object value) {
        if (value == null) {
            return new Part(null, 0);
        }
        if (type instanceof EntityType association) {
            return ofAssociation(association, value);
        }
        if (type instanceof ComponentType component) {
            return ofComponent(component, value);
        }
        return ofBasic((BasicType<?>) type, value);
    }

    private Part ofComponent(ComponentType type, Object value) {
        if (type instanceof UserComponentType
                && StableHashes.of(value, type.getHashCode(value)) == type.getHashCode(value)) {
            return new Part(type.disassemble(value, sessions), type.getHashCode(value));
        }
        var types = type.getSubtypes();
        var values = new Object[types.length];
        int hash = 17;
        for (int i = 0; i < types.length; i++) {
            var part = of(types[i], type.getPropertyValue(value, i));
            values[i] = part.value();
            hash = 37 * hash + part.hash();
        }
        return new Part(values, hash);
    }

    @SuppressWarnings("removal") // The replacement has no Type.
    private Part ofAssociation(EntityType type, Object value) {
        var target = sessions.getMappingMetamodel().getEntityDescriptor(type.getAssociatedEntityName());
        var proxy = HibernateProxy.extractLazyInitializer(value);
        var isEntity = proxy != null || target.getMappedClass().isInstance(value);
        var property = type.isReferenceToPrimaryKey() ? null : type.getRHSUniqueKeyPropertyName();
        if (property != null) {
            var entity = proxy == null ? value : proxy.getImplementation();
            return of(target.getPropertyType(property), isEntity ? target.getPropertyValue(entity, property) : value);
        }
        if (!isEntity) {
            return of(target.getIdentifierType(), value);
        }
        var id = proxy == null
                ? target.getIdentifier(value, (SharedSessionContractImplementor) null)
                : proxy.getInternalIdentifier();
        var part = of(target.getIdentifierType(), id);
        return PlainKeys.isPlain(id) ? new Part(part.value(), hashOfEntity(target, id)) : part;
    }

    /** Asks an entity that has only its id, because the other fields can change. */
    private static int hashOfEntity(EntityPersister target, Object id) {
        try {
            var constructor = target.getMappedClass().getDeclaredConstructor();
            if (target.getMappedClass().getMethod("hashCode").getDeclaringClass() == Object.class) {
                return id.hashCode();
            }
            constructor.setAccessible(true);
            var blank = constructor.newInstance();
            target.setIdentifier(blank, id, null);
            int hash = blank.hashCode();
            return hash >= 0 && hash < LITERAL_MAX ? hash : StableHashes.of(id, hash);
        } catch (ReflectiveOperationException | RuntimeException needsMoreThanItsId) {
            return id.hashCode();
        }
    }

    private Part ofBasic(BasicType<?> type, Object given) {
        var value = normalized(type, given);
        int hash = type.getHashCode(value);
        if (type.getValueConverter() == null) {
            var stored = type.disassemble(value, sessions);
            return ofColumn(
                    type, stored != null && type instanceof CustomType ? spelling.of(type, stored) : stored, hash);
        }
        return StableHashes.isValue(value)
                        || type.getJavaTypeDescriptor() instanceof SerializableJavaType
                        || StableHashes.of(value, hash) == hash
                ? new Part(type.disassemble(value, sessions), hash)
                : ofUnknownHash(type, type.convertToRelationalValue(value));
    }

    private Part ofUnknownHash(JdbcMapping type, @Nullable Object given) {
        var value = ofColumn(type, given == null ? null : spelling.of(type, given), 0)
                .value();
        return new Part(value, StableHashes.of(value, 0));
    }

    /** Corrects a value and hash that Hibernate has computed for a column. The value has its spelling already. */
    Part ofColumn(JdbcMapping type, @Nullable Object given, int hash) {
        if (given == null) {
            return new Part(null, 0);
        }
        var value = storable(given instanceof Calendar calendar ? spelling.of(type, calendar.getTime()) : given);
        var hashIgnoresSpelling = value instanceof BigDecimal || given instanceof Date;
        var isHashOfData = (hashIgnoresSpelling && !(type instanceof CustomType))
                || type.getJdbcJavaType() instanceof SerializableJavaType;
        if (isHashOfData) {
            return new Part(value, hash);
        }
        return new Part(value, StableHashes.of(value, hash));
    }

    /** Returns a copy of an id in the chosen spelling, or null if such an id cannot be a key on its own. */
    @SuppressWarnings("JavaUtilDate") // Applications use this type.
    @Nullable Object copy(Type type, Object id) {
        if (type instanceof BasicType<?> basic) {
            var value = normalized(basic, id);
            var copy = value instanceof Date date ? date.clone() : type.deepCopy(value, sessions);
            return copy instanceof Calendar ? null : copy;
        }
        if (!(type instanceof ComponentType component) || component.isEmbedded()) {
            return null;
        }
        var values = component.getPropertyValues(id).clone();
        for (int i = 0; i < component.getSubtypes().length; i++) {
            if (values[i] != null) {
                values[i] = copy(component.getSubtypes()[i], values[i]);
                if (values[i] == null) {
                    return null;
                }
            }
        }
        if (!component.isMutable()) {
            return id instanceof Record ? newRecord(component, values) : null;
        }
        var copy = component.deepCopy(id, sessions);
        component.setPropertyValues(copy, values);
        return copy;
    }

    private static @Nullable Object newRecord(ComponentType type, Object[] values) {
        var components = type.getReturnedClass().getRecordComponents();
        try {
            var constructor = type.getReturnedClass()
                    .getDeclaredConstructor(Arrays.stream(components)
                            .map(RecordComponent::getType)
                            .toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor.newInstance(Arrays.stream(components)
                    .map(each -> values[type.getPropertyIndex(each.getName())])
                    .toArray());
        } catch (ReflectiveOperationException | RuntimeException refusesTheSpelling) {
            return null;
        }
    }

    @SuppressWarnings("unchecked") // The converter belongs to the type of the value.
    private Object normalized(BasicType<?> type, Object value) {
        var converter = (BasicValueConverter<Object, Object>) type.getValueConverter();
        if (converter == null) {
            return spelling.of(type, value);
        }
        var column = converter.toRelationalValue(value);
        try {
            return column == null
                    ? value
                    : Objects.requireNonNullElse(converter.toDomainValue(spelling.of(type, column)), value);
        } catch (RuntimeException refusesTheSpelling) {
            return value;
        }
    }

    /** Replaces values whose serialized form holds more than the column. */
    private static Object storable(Object value) {
        if (value instanceof Class<?> type) {
            return type.getName();
        }
        if (value instanceof TimeZone zone) {
            return zone.getID();
        }
        if (value instanceof InetAddress address) {
            return address.getHostAddress();
        }
        return value instanceof URL || value instanceof Currency ? value.toString() : value;
    }
}
