package io.concord.jcache.codec;

import java.io.InvalidObjectException;
import java.io.Serializable;
import javax.cache.CacheException;
import org.jspecify.annotations.Nullable;

/**
 * Replaces Spring's {@code Pageable.unpaged()}, which is not serializable, in keys and in pages such as {@code Page.empty()}. Uses
 * reflection, because the client does not depend on Spring. The names of this class and of its field are part of the stored
 * format.
 */
public final class UnpagedForm implements Serializable {
    private static final long serialVersionUID = 1;
    private static final String PACKAGE = "org.springframework.data.domain.";

    @SuppressWarnings("serial") // It is checked when it is written.
    private final Object sort;

    private UnpagedForm(Object sort) {
        this.sort = sort;
    }

    /** Returns the replacement of an object; null if it is of another class. */
    public static @Nullable UnpagedForm of(Object object) {
        if (!object.getClass().getName().equals(PACKAGE + "Unpaged")) {
            return null;
        }
        try {
            var loader = object.getClass().getClassLoader();
            var pageable = Class.forName(PACKAGE + "Pageable", false, loader);
            return new UnpagedForm(pageable.getMethod("getSort").invoke(object));
        } catch (ReflectiveOperationException e) {
            throw new CacheException("the sort of a Pageable without pages cannot be read", e);
        }
    }

    private Object readResolve() throws InvalidObjectException {
        try {
            var loader = sort.getClass().getClassLoader();
            var type = Class.forName(PACKAGE + "Sort", false, loader);
            return Class.forName(PACKAGE + "Pageable", false, loader)
                    .getMethod("unpaged", type)
                    .invoke(null, sort);
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            throw new InvalidObjectException("a Pageable without pages cannot be created: " + e);
        }
    }
}
