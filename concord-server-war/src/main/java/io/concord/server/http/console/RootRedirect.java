package io.concord.server.http.console;

import io.concord.server.config.NodeConfig;
import io.concord.server.http.admission.Admission;
import io.concord.server.http.paths.RequestPath;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;

/** Leads from {@code /} to the console, without a token. It is a filter, because JAX-RS serves that path. */
@Provider
@Dependent
@PreMatching
@Priority(Priorities.AUTHENTICATION - 1)
public class RootRedirect implements ContainerRequestFilter {

    // Justification: field injection, because RESTEasy wants a provider to have a constructor without parameters.
    @Inject
    NodeConfig config;

    @Inject
    Admission admission;

    @Context
    HttpServletRequest http;

    @Override
    public void filter(ContainerRequestContext request) {
        if (ConsoleEndpoint.METHODS.contains(request.getMethod())
                && RequestPath.of(http).equals("/")
                && config.console().enabled()) {
            admission.admitWithoutCaller(http);
            request.abortWith(Response.status(Response.Status.FOUND)
                    .header(HttpHeaders.LOCATION, ConsoleEndpoint.LOCATION)
                    .build());
        }
    }
}
