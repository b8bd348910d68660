package io.concord.server.ops;

import io.concord.server.http.problems.Problem;
import io.concord.server.http.requests.RequestMeter;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import java.time.Duration;

/**
 * Counts and times every request to JAX-RS. The operation is the name of the resource's method, or {@link
 * RequestMeter#NO_OPERATION} if the request did not reach a resource.
 */
@Provider
@Dependent
@Priority(0)
@PreMatching
public class RequestMetricsFilter implements ContainerRequestFilter, ContainerResponseFilter {
    private static final String STARTED = "io.concord.started";

    // Justification: field injection, because RESTEasy wants a provider to have a constructor without parameters.
    @Inject
    RequestMeter meter;

    @Context
    ResourceInfo resource;

    @Context
    HttpServletRequest http;

    @Override
    public void filter(ContainerRequestContext request) {
        request.setProperty(STARTED, System.nanoTime());
    }

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (request.getProperty(STARTED) instanceof Long started) {
            var elapsed = Duration.ofNanos(System.nanoTime() - started);
            // The raw path, because JAX-RS may turn it into something that is not a URI.
            meter.finished(request.getMethod(), http.getRequestURI(), operation(), result(response), elapsed);
        }
    }

    private String operation() {
        var method = resource.getResourceMethod();
        return method == null ? RequestMeter.NO_OPERATION : method.getName();
    }

    private static String result(ContainerResponseContext response) {
        return response.getEntity() instanceof Problem problem ? problem.code().code() : RequestMeter.OK;
    }
}
