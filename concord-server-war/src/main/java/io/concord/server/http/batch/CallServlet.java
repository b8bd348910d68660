package io.concord.server.http.batch;

import io.concord.server.config.NodeConfig;
import io.concord.server.http.problems.AnyMethodServlet;
import io.concord.server.service.StoreService;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** A servlet of the API. Its requests are checked, refused and recorded like those of a JAX-RS resource. */
public abstract class CallServlet extends AnyMethodServlet {
    private static final long serialVersionUID = 1L;

    // Justification: field injection, because the container wants a servlet to have a constructor without parameters.
    @Inject
    @SuppressWarnings("serial")
    ServletCalls calls;

    @Inject
    @SuppressWarnings("serial")
    StoreService store;

    @Inject
    @SuppressWarnings("serial")
    NodeConfig config;

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) {
        var call = calls.begin(request, response);
        try {
            serve(call, request, response);
        } catch (RuntimeException e) {
            call.refuse(e);
        }
    }

    /** Answers a request, or throws the reason for its refusal. */
    abstract void serve(ServletCalls.Call call, HttpServletRequest request, HttpServletResponse response);
}
