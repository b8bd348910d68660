package io.concord.cache.codec.reflect;

import java.io.Externalizable;
import java.io.Serializable;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A class whose decoding only sets fields, or calls the constructor of a record.
 *
 * @param keepsAll whether a decoded object certainly has all the data of the original
 */
public record PlainBean(Constructor<?> constructor, List<Field> fields, boolean isRecord, boolean keepsAll) {
    private static final Set<String> HOOKS =
            Set.of("readObject", "readObjectNoData", "readResolve", "writeObject", "writeReplace");

    static Optional<PlainBean> of(Class<?> type) {
        if (type.isArray() || DeclaredTypes.isOfJdk(type) || Externalizable.class.isAssignableFrom(type)) {
            return Optional.empty();
        }
        try {
            var compared = ComparedClass.of(type);
            if (!Collections.disjoint(compared.methods(), HOOKS)) {
                return Optional.empty();
            }
            return type.isRecord()
                    ? Optional.of(new PlainBean(RecordShape.of(type).constructor(), compared.fields(), true, false))
                    : ofClass(type, compared.constants().isEmpty());
        } catch (ReflectiveOperationException | RuntimeException e) {
            return Optional.empty();
        }
    }

    /** A class that is not serializable gets its transient fields from its constructor, and keeps the identity of its constants. */
    private static Optional<PlainBean> ofClass(Class<?> type, boolean lacksConstants)
            throws ReflectiveOperationException {
        boolean isSerializable = Serializable.class.isAssignableFrom(type);
        var fields = ObjectShape.instanceFields(type);
        boolean keepsAll = lacksConstants
                && !ValueShape.choosesFields(type)
                && fields.stream().allMatch(DeclaredTypes::isSerialized);
        for (var each = type; each != Object.class; each = each.getSuperclass()) {
            if (DeclaredTypes.isOfJdk(each) || Serializable.class.isAssignableFrom(each) != isSerializable) {
                return Optional.empty();
            }
        }
        return (isSerializable || keepsAll) && fields.stream().allMatch(Field::trySetAccessible)
                ? Optional.of(new PlainBean(ObjectShape.blank(type), fields, false, keepsAll))
                : Optional.empty();
    }

    public @Nullable Object[] valuesOf(Object bean) {
        var values = new Object[fields.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = OwnFields.read(bean, fields.get(i));
        }
        return values;
    }

    public Object with(@Nullable Object[] values) {
        try {
            if (isRecord) {
                return constructor.newInstance(values);
            }
            var bean = constructor.newInstance();
            for (int i = 0; i < values.length; i++) {
                fields.get(i).set(bean, values[i]);
            }
            return bean;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("a " + constructor.getName() + " cannot be copied", e);
        }
    }
}
