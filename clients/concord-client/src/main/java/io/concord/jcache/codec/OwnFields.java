package io.concord.jcache.codec;

import java.lang.reflect.Field;
import java.util.List;

/**
 * The instance fields of a class and its superclasses, without those of the JDK.
 *
 * @param areAll whether they hold all the state of an object
 */
record OwnFields(List<Field> readable, boolean areAll) {
    private static final ClassValue<OwnFields> KNOWN = new ClassValue<>() {
        @Override
        protected OwnFields computeValue(Class<?> type) {
            var all = ObjectShape.instanceFields(type);
            var readable = all.stream()
                    .filter(field -> !DeclaredTypes.isOfJdk(field.getDeclaringClass()) && field.trySetAccessible())
                    .toList();
            // Reflection hides the fields of some classes of the JDK.
            return new OwnFields(
                    readable, readable.size() == all.size() && (type == Object.class || !DeclaredTypes.isOfJdk(type)));
        }
    };

    static OwnFields of(Class<?> type) {
        return KNOWN.get(type);
    }
}
