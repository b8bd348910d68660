package io.concord.liberty;

import java.lang.reflect.Proxy;
import java.util.Map;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;

/**
 * Makes Open Liberty apply the {@code META-INF/MessageRouter.properties} of this bundle. Liberty reads these files of all
 * bundles, but only after a message handler has been registered. The handler of this class does nothing, and no message is routed
 * to it.
 */
public final class MessageRoutes implements BundleActivator {
    /**
     * The interface of message handlers. It is looked up by name, because no artifact repository has this SPI in the server's
     * version.
     */
    private static final String LOG_HANDLER = "com.ibm.wsspi.logging.LogHandler";

    @Override
    public void start(BundleContext context) throws ClassNotFoundException {
        // Only a server with this feature belongs to Concord alone.
        System.setProperty("io.concord.shipped-server", "true");
        context.registerService(
                LOG_HANDLER, idle(Class.forName(LOG_HANDLER)), FrameworkUtil.asDictionary(Map.of("id", "CONCORD")));
    }

    @Override
    public void stop(BundleContext context) {
        // The framework unregisters the service.
    }

    private static Object idle(Class<?> handler) {
        return Proxy.newProxyInstance(
                MessageRoutes.class.getClassLoader(),
                new Class<?>[] {handler},
                (proxy, method, arguments) ->
                        method.getDeclaringClass().equals(Object.class) ? method.invoke(handler, arguments) : null);
    }
}
