package io.concord.cache.codec.keys;

import java.util.Date;
import java.util.List;

/** A date equals dates of other classes, which have other texts in a key. Classes are named, because java.sql is optional. */
final class EqualDates {
    private static final String TIMESTAMP = "java.sql.Timestamp";
    static final List<String> CLASSES = List.of("java.util.Date", "java.sql.Date", "java.sql.Time", TIMESTAMP);

    private EqualDates() {}

    /** A timestamp equals only timestamps. */
    static boolean isOne(Object value) {
        return value instanceof Date && !value.getClass().getName().equals(TIMESTAMP);
    }

    /** Returns a copy of the key whose dates have this class, or the key itself if it has no date. */
    @SuppressWarnings("JavaUtilDate") // Applications use this type.
    static Object as(String dateClass, Object key, KeyEquality equality) throws ReflectiveOperationException {
        KeyRewrite.Replacement ofDates = part -> isOne(part)
                ? Class.forName(dateClass).getConstructor(long.class).newInstance(((Date) part).getTime())
                : part;
        return new KeyRewrite(equality, ofDates).of(key);
    }
}
