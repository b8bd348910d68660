package io.concord.cdi.internal;

import jakarta.annotation.Priority;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.AroundTimeout;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import java.io.Serializable;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.Nullable;

/** Runs inside the transaction of a method and the application's interceptors, so that a hit skips no access check. */
@Interceptor
@CacheInterceptor.Binding
@Priority(Interceptor.Priority.LIBRARY_AFTER)
public class CacheInterceptor implements Serializable {
    private static final long serialVersionUID = 1;

    // Justification: the container injects a serializable proxy.
    @SuppressWarnings("serial")
    private final CachedMethods methods;

    /** Stands for the annotations of JSR-107, which are no interceptor bindings of Jakarta EE. */
    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @Target({ElementType.TYPE, ElementType.METHOD})
    public @interface Binding {}

    static final class Literal extends AnnotationLiteral<Binding> implements Binding {
        private static final long serialVersionUID = 1;
    }

    @Inject
    CacheInterceptor(CachedMethods methods) {
        this.methods = methods;
    }

    @AroundInvoke
    @Nullable Object intercept(InvocationContext call) throws Exception {
        return methods.invoke(call);
    }

    /** Timers of EJB do not pass {@link AroundInvoke}. */
    @AroundTimeout
    @Nullable Object interceptTimer(InvocationContext call) throws Exception {
        return methods.invoke(call);
    }
}
