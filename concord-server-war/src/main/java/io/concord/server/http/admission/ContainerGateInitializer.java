package io.concord.server.http.admission;

import io.concord.server.config.ShippedServer;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletContainerInitializer;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Puts a filter before the paths that Open Liberty serves. In the shipped server that is a {@link ContainerGate} before all of
 * them. In any other server it is Concord's {@link PathGate} before {@code /metrics} and {@code /openapi}, while Concord runs.
 * In the shipped server, this class also sets up each {@link Aid} before the ports open.
 *
 * <p>The server finds this class in the library that server.xml names in {@code bell}. That library and the WAR have separate
 * copies of it, so they share only types of the platform.
 */
public final class ContainerGateInitializer implements ServletContainerInitializer {
    /** Parameter in web.xml that marks Concord's application, and attribute of its context with {@link #PATH_GATE}. */
    private static final String NAME = "io.concord.path-gate";

    private static final Set<String> SHARED_PATHS = Set.of("/metrics", "/openapi");

    // Justification: static state, because the server creates an initializer for each application.
    private static final AtomicReference<@Nullable Filter> PATH_GATE = new AtomicReference<>();

    @Override
    public void onStartup(@Nullable Set<Class<?>> classes, ServletContext context) {
        if (ShippedServer.isRunning()) {
            Aid.setUpAll(context);
        }
        if (context.getInitParameter(NAME) != null) {
            if (!isCopyOf(context)) {
                context.setAttribute(NAME, PATH_GATE);
            }
        } else if (ShippedServer.isRunning()) {
            add(new ContainerGate(PATH_GATE::get), context);
        } else if (SHARED_PATHS.contains(context.getContextPath())) {
            add(ContainerGateInitializer::whileConcordRuns, context);
        }
    }

    /** Returns whether this class is the copy in the WAR, which the container runs, too. It guards nothing. */
    private boolean isCopyOf(ServletContext concord) {
        try {
            return concord.getClassLoader().loadClass(getClass().getName()).equals(getClass());
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    private static void add(Filter filter, ServletContext context) {
        var gate = context.addFilter("concord-gate", filter);
        if (gate != null) {
            gate.setAsyncSupported(true);
            gate.addMappingForUrlPatterns(EnumSet.of(DispatcherType.REQUEST), false, "/*");
        }
    }

    private static void whileConcordRuns(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        var gate = PATH_GATE.get();
        if (gate == null) {
            chain.doFilter(request, response);
        } else {
            gate.doFilter(request, response, chain);
        }
    }

    /** Returns whether the server has the gate of this release. */
    public static boolean isInstalled(ServletContext concord) {
        return concord.getAttribute(NAME) instanceof AtomicReference;
    }

    /** Gives the gate the filter that checks permissions, or takes it away with null. */
    @SuppressWarnings("unchecked")
    public static void publish(ServletContext concord, @Nullable Filter pathGate) {
        if (concord.getAttribute(NAME) instanceof AtomicReference<?> place) {
            ((AtomicReference<@Nullable Filter>) place).set(pathGate);
        }
    }
}
