package io.concord.server.http.requests;

import io.concord.server.service.Caller;
import jakarta.servlet.http.HttpServletRequest;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Data that the filters, the resource and the exception mapper share during one request. */
public final class RequestContext {
    /** Attribute with a supplier of the result of {@link #disconnected}. Few requests need it, so it is made on demand. */
    public static final String DISCONNECTED = "io.concord.disconnected";

    private static final String ARRIVAL = "io.concord.arrival";
    private static final String CALLER = "io.concord.caller";
    private static final String RATE_LIMITED = "io.concord.rate-limited";
    private static final String REQUEST_ID = "io.concord.request-id";

    private RequestContext() {}

    /** Records that this node has read the head of the request. */
    public static void arrived(HttpServletRequest request) {
        arrived(request, 0);
    }

    /** Like {@link #arrived(HttpServletRequest)}, for a request that has waited in the container. */
    public static void arrived(HttpServletRequest request, long waitedNanos) {
        request.setAttribute(ARRIVAL, System.nanoTime() - waitedNanos);
    }

    /** Returns when this node read the head of the request, see {@link System#nanoTime}. */
    static long arrivalNanos(HttpServletRequest request) {
        return (Long) request.getAttribute(ARRIVAL);
    }

    public static void setCaller(HttpServletRequest request, Caller caller) {
        request.setAttribute(CALLER, caller);
    }

    /** Returns the caller. A filter sets it for every request that reaches a resource. */
    public static Caller caller(HttpServletRequest request) {
        return (Caller) request.getAttribute(CALLER);
    }

    public static void setRateLimited(HttpServletRequest request, Object identity) {
        request.setAttribute(RATE_LIMITED, identity);
    }

    /** Returns the identity or the address whose limits apply to the request. */
    public static Object rateLimited(HttpServletRequest request) {
        return request.getAttribute(RATE_LIMITED);
    }

    static void setRequestId(HttpServletRequest request, String requestId) {
        request.setAttribute(REQUEST_ID, requestId);
    }

    public static @Nullable String requestId(HttpServletRequest request) {
        return (String) request.getAttribute(REQUEST_ID);
    }

    /** Returns a test of whether the caller has closed its connection. Any thread may use it after the body has been read. */
    public static BooleanSupplier disconnected(HttpServletRequest request) {
        return request.getAttribute(DISCONNECTED) instanceof Supplier<?> source
                        && source.get() instanceof BooleanSupplier test
                ? test
                : () -> false;
    }
}
