package io.concord.jcache.codec;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.cache.CacheException;
import org.jspecify.annotations.Nullable;

/** Separates entities from Hibernate without loading anything. Uses reflection, because the client does not depend on Hibernate. */
public final class HibernateValues {
    private static final String ENHANCED = "org.hibernate.engine.spi.PersistentAttributeInterceptable";

    /** Refuses a value with a lazy part that is not loaded. */
    static final class NotLoadedException extends CacheException {
        private static final long serialVersionUID = 1;

        NotLoadedException(String part) {
            super(
                    "the lazy " + part
                            + " is not loaded; fetch it with an entity graph or a join fetch, or cache a record of the data that you need");
        }
    }

    private HibernateValues() {}

    public static boolean isCollection(Object object) {
        return object.getClass().getName().startsWith("org.hibernate.collection.")
                && (object instanceof Collection || object instanceof Map);
    }

    public static boolean isProxy(Object object) {
        return object.getClass().getName().contains("$HibernateProxy");
    }

    /** Returns the entity of a proxy; null if it is not loaded. Reads only fields, because the proxy's methods may use its session. */
    public static @Nullable Object targetOf(Object proxy) {
        return OwnFields.read(OwnFields.read(proxy, "$$_hibernate_interceptor"), "target");
    }

    /** Returns the entity of a loaded proxy, and any other object itself. */
    public static Object unproxied(Object object) {
        return isProxy(object) ? Objects.requireNonNullElse(targetOf(object), object) : object;
    }

    /** Returns the collection within one of Hibernate, whose own methods may use its session. */
    public static Object wrapped(Object collection) throws IllegalAccessException {
        for (var field : ObjectShape.instanceFields(collection.getClass())) {
            if (field.getName().matches("bag|collection|list|map|set|values") && field.trySetAccessible()) {
                return Objects.requireNonNullElse(field.get(collection), List.of());
            }
        }
        return "unknown";
    }

    /** Returns whether the object is a lazy collection, or the serialized form of a lazy proxy. */
    public static boolean isNotLoaded(Object object) throws ReflectiveOperationException {
        var type = object.getClass();
        return isCollection(object)
                ? !(boolean) type.getMethod("wasInitialized").invoke(object)
                : type.getName().startsWith("org.hibernate.proxy.")
                        && type.getName().endsWith("SerializableProxy");
    }

    /**
     * Returns a collection of the JDK for one of Hibernate, and any other object itself. A loaded proxy never arrives here: it
     * writes its entity in its place.
     *
     * @throws CacheException if the object is a collection or proxy that is not loaded
     */
    static Object detached(Object object) throws ReflectiveOperationException {
        var type = object.getClass();
        if (!isCollection(object) && isNotLoaded(object)) {
            var name = type.getSuperclass().getDeclaredField("entityName");
            throw new NotLoadedException("reference to " + (name.trySetAccessible() ? name.get(object) : "an entity"));
        }
        if (!isCollection(object)) {
            return object;
        }
        if (isNotLoaded(object)) {
            throw new NotLoadedException(
                    "collection " + type.getMethod("getRole").invoke(object));
        }
        return Objects.requireNonNull(Views.elementsOf(object));
    }

    /** With bytecode enhancement, the lazy fields of an entity are null until they are loaded. */
    static void requireLoadedFields(Object object, Shapes shapes) throws ReflectiveOperationException {
        for (Class<?> type = object.getClass(); !DeclaredTypes.isOfJdk(type); type = type.getSuperclass()) {
            for (var each : type.getInterfaces()) {
                if (each.getName().equals(ENHANCED)) {
                    requireLoadedFields(
                            object, shapes, Class.forName("org.hibernate.Hibernate", true, each.getClassLoader()));
                }
            }
        }
    }

    private static void requireLoadedFields(Object entity, Shapes shapes, Class<?> hibernate)
            throws ReflectiveOperationException {
        var name = entity.getClass().getName();
        if (!(boolean) hibernate.getMethod("isInitialized", Object.class).invoke(null, entity)) {
            throw new NotLoadedException("reference to " + name);
        }
        var isLoaded = hibernate.getMethod("isPropertyInitialized", Object.class, String.class);
        for (var field : shapes.referencesOf(entity.getClass())) {
            if (!(boolean) isLoaded.invoke(null, entity, field.getName())) {
                throw new NotLoadedException("field " + name + "." + field.getName());
            }
        }
    }
}
