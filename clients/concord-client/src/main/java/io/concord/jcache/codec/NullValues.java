package io.concord.jcache.codec;

/** The objects that caches store for a result {@code null}. One is that of Spring, on which the client does not depend. */
public final class NullValues {
    public static final String CLASS = "org.springframework.cache.support.NullValue";

    /** For the other adapters. Stored values have its name. */
    public enum Null {
        VALUE
    }

    private NullValues() {}

    public static boolean isOne(Object value) {
        return value == Null.VALUE || value.getClass().getName().equals(CLASS);
    }
}
