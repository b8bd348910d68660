package io.concord.jcache.codec;

/** Recognizes the object that Spring caches for a result {@code null}. The client does not depend on Spring. */
public final class NullValues {
    static final String CLASS = "org.springframework.cache.support.NullValue";

    private NullValues() {}

    public static boolean isOne(Object value) {
        return value.getClass().getName().equals(CLASS);
    }
}
