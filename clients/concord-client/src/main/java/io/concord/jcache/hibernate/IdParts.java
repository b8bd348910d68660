package io.concord.jcache.hibernate;

import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.URL;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.Objects;
import java.util.TimeZone;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.metamodel.mapping.ModelPart;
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
 * Disassembles and hashes an id as Hibernate does, except where the result would depend on the JVM or on the caller's spelling. Of
 * several spellings, such as 1.5 and 1.50, it chooses the one that a database returns.
 */
record IdParts(SessionFactoryImplementor sessions, ModelPart columns) {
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
            return ofColumn(type, type.disassemble(value, sessions), hash);
        }
        return StableHashes.isValue(value) || StableHashes.of(value, hash) == hash
                ? new Part(type.disassemble(value, sessions), hash)
                : ofUnknownHash(type, type.convertToRelationalValue(value));
    }

    private Part ofUnknownHash(JdbcMapping type, @Nullable Object given) {
        var value = ofColumn(type, given, 0).value();
        return new Part(value, StableHashes.of(value, 0));
    }

    /** Corrects a value and hash that Hibernate has computed for a column. */
    Part ofColumn(JdbcMapping type, @Nullable Object given, int hash) {
        if (given == null) {
            return new Part(null, 0);
        }
        var value = storable(spelled(type, given instanceof Calendar calendar ? calendar.getTime() : given));
        var hashIgnoresSpelling = value instanceof BigDecimal || given instanceof Date;
        var isHashOfData = (hashIgnoresSpelling && !(type instanceof CustomType))
                || type.getJdbcJavaType() instanceof SerializableJavaType;
        if (isHashOfData) {
            return new Part(value, hash);
        }
        return new Part(value, StableHashes.of(value, hash));
    }

    /** Returns a copy of an id in the chosen spelling, or null if such an id cannot be a key on its own. */
    @Nullable Object copy(Type type, Object id) {
        if (type instanceof BasicType<?> basic) {
            var copy = type.deepCopy(normalized(basic, id), sessions);
            return copy == null || copy instanceof Calendar ? null : copy;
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
        return component.replacePropertyValues(component.deepCopy(id, sessions), values, null);
    }

    @SuppressWarnings("unchecked") // The converter belongs to the type of the value.
    private Object normalized(BasicType<?> type, Object value) {
        var converter = (BasicValueConverter<Object, Object>) type.getValueConverter();
        if (converter == null) {
            var spelled = spelled(type, value);
            return type.getReturnedClass().isInstance(spelled) ? spelled : value;
        }
        var column = converter.toRelationalValue(value);
        return column == null
                ? value
                : Objects.requireNonNullElse(converter.toDomainValue(spelled(type, column)), value);
    }

    private Object spelled(JdbcMapping type, Object value) {
        if (value instanceof BigDecimal number) {
            var shortest = number.stripTrailingZeros();
            // A caller may send 1E+999999999, which no column holds.
            return shortest.scale() < -Short.MAX_VALUE
                    ? shortest
                    : shortest.setScale(Math.max(shortest.scale(), scale()));
        }
        if (value instanceof OffsetDateTime time) {
            return time.withOffsetSameInstant(ZoneOffset.UTC);
        }
        if (value instanceof ZonedDateTime time) {
            return time.withZoneSameInstant(ZoneOffset.UTC);
        }
        return value instanceof Date date ? spelled(type.getJdbcType().getJdbcTypeCode(), date) : value;
    }

    @SuppressWarnings("JavaUtilDate") // Applications use this type.
    private static Date spelled(int sqlType, Date date) {
        long millis = date.getTime();
        return switch (sqlType) {
            case Types.DATE -> java.sql.Date.valueOf(new java.sql.Date(millis).toLocalDate());
            case Types.TIME ->
                new Time(Time.valueOf(new Time(millis).toLocalTime()).getTime() + Math.floorMod(millis, 1000));
            default -> date.getClass() == Date.class || date instanceof java.sql.Date ? new Timestamp(millis) : date;
        };
    }

    private int scale() {
        var largest = new int[1];
        columns.forEachSelectable(
                (index, column) -> largest[0] = Math.max(largest[0], Objects.requireNonNullElse(column.getScale(), 0)));
        return largest[0];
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
