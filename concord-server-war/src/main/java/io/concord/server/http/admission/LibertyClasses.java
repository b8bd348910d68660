package io.concord.server.http.admission;

import jakarta.servlet.ServletContext;
import java.lang.reflect.Field;

/** Finds the internal classes of Open Liberty, which an application cannot load. */
interface LibertyClasses {
    Class<?> named(String name) throws ClassNotFoundException;

    /** Only the loader of a bundle sees all its classes. The servlet container imports HTTP's bundle, which imports TCP's. */
    static LibertyClasses of(ServletContext context) {
        return name -> {
            var loader = loaderOf(
                    "com.ibm.ws.webcontainer.webapp.WebApp", context.getClass().getClassLoader());
            if (!name.startsWith("com.ibm.ws.webcontainer.")) {
                loader = loaderOf("com.ibm.wsspi.http.channel.values.VersionValues", loader);
            }
            if (name.startsWith("com.ibm.ws.tcpchannel.")) {
                loader = loaderOf("com.ibm.wsspi.tcpchannel.TCPConnectionContext", loader);
            }
            return loader.loadClass(name);
        };
    }

    private static ClassLoader loaderOf(String name, ClassLoader importer) throws ClassNotFoundException {
        return importer.loadClass(name).getClassLoader();
    }

    /** Returns an accessible field of a class or its superclasses. Its type must be {@code expected} or a subtype. */
    static Field field(Class<?> owner, String name, Class<?> expected) throws NoSuchFieldException {
        for (Class<?> each = owner; each != null; each = each.getSuperclass()) {
            for (var field : each.getDeclaredFields()) {
                if (field.getName().equals(name)
                        && (expected == Object.class || expected.isAssignableFrom(field.getType()))) {
                    field.setAccessible(true);
                    return field;
                }
            }
        }
        throw new NoSuchFieldException(expected.getSimpleName() + " " + owner.getName() + "." + name);
    }
}
