package io.concord.quarkus.hibernate.runtime;

import io.concord.quarkus.runtime.RequestSession;
import jakarta.annotation.Priority;
import jakarta.interceptor.AroundConstruct;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Notes when Quarkus opens the session of a request, for which it fires no event. */
@Interceptor
@SessionStart.Binding
@Priority(Interceptor.Priority.LIBRARY_BEFORE)
public class SessionStart {
    private final RequestSession request;

    /** The build adds this to the bean that holds the sessions of a request. */
    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    public @interface Binding {}

    SessionStart(RequestSession request) {
        this.request = request;
    }

    @AroundConstruct
    void note(InvocationContext construction) throws Exception {
        request.noteOpened();
        construction.proceed();
    }
}
