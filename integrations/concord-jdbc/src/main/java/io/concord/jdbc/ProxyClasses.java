package io.concord.jdbc;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cglib.proxy.Enhancer;
import org.springframework.cglib.proxy.Factory;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Makes proxies that the application can cast to the types of its driver. */
final class ProxyClasses {
    private static final System.Logger LOG = System.getLogger(ProxyClasses.class.getName());

    /** The connection of PostgreSQL has these final methods. They read one field, which the proxy gets, too. */
    private static final Set<String> FINAL_METHODS = Set.of("getParameterStatus", "getParameterStatuses");

    private static final String FIELD_OF_FINAL_METHODS = "queryExecutor";
    private static final SpringObjenesis INSTANCES = new SpringObjenesis();
    private static final ClassValue<Class<?>[]> TYPES = new ClassValue<>() {
        @Override
        protected Class<?>[] computeValue(Class<?> type) {
            return subclassOf(type).map(subclass -> new Class<?>[] {subclass}).orElseGet(() -> interfacesOf(type));
        }
    };

    /** Handles the calls of both kinds of proxies. */
    interface Handler extends InvocationHandler, org.springframework.cglib.proxy.InvocationHandler {}

    private ProxyClasses() {}

    /** Returns a proxy that extends the object's class if that is possible. Otherwise the proxy has its public interfaces. */
    static Object like(Object original, Handler handler) {
        var type = original.getClass();
        var types = TYPES.get(type);
        if (types[0].isInterface()) {
            return Proxy.newProxyInstance(type.getClassLoader(), types, handler);
        }
        var proxy = (Factory) INSTANCES.newInstance(types[0]);
        proxy.setCallback(0, handler);
        var field = ReflectionUtils.findField(type, FIELD_OF_FINAL_METHODS);
        if (field != null) {
            ReflectionUtils.makeAccessible(field);
            ReflectionUtils.setField(field, proxy, ReflectionUtils.getField(field, original));
        }
        return proxy;
    }

    /** Returns null if the object is no proxy. */
    static @Nullable Object handlerOf(@Nullable Object object) {
        if (object instanceof Proxy) {
            return Proxy.getInvocationHandler(object);
        }
        return object instanceof Factory proxy ? proxy.getCallback(0) : null;
    }

    private static Class<?>[] interfacesOf(Class<?> type) {
        return ClassUtils.getAllInterfacesForClassAsSet(type).stream()
                .filter(each -> Modifier.isPublic(each.getModifiers()))
                .toArray(Class<?>[]::new);
    }

    private static Optional<Class<?>> subclassOf(Class<?> type) {
        if (!isExtensible(type)) {
            return Optional.empty();
        }
        var subclass = new Enhancer();
        subclass.setSuperclass(type);
        subclass.setCallbackType(org.springframework.cglib.proxy.InvocationHandler.class);
        try {
            return Optional.of(subclass.createClass());
        } catch (RuntimeException | LinkageError e) {
            LOG.log(System.Logger.Level.DEBUG, "A proxy cannot extend " + type.getName(), e);
            return Optional.empty();
        }
    }

    /** A final method would read the empty fields of the proxy, and a finalizer would close its target. */
    private static boolean isExtensible(Class<?> type) {
        return Modifier.isPublic(type.getModifiers())
                && !Modifier.isFinal(type.getModifiers())
                && Stream.of(ReflectionUtils.getAllDeclaredMethods(type))
                        .filter(method ->
                                method.getDeclaringClass() != Object.class && !FINAL_METHODS.contains(method.getName()))
                        .noneMatch(method -> method.getName().equals("finalize")
                                || (Modifier.isPublic(method.getModifiers())
                                        && Modifier.isFinal(method.getModifiers())));
    }
}
