package io.concord.server.http.problems;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** A servlet that answers or refuses every HTTP method itself. A subclass must override {@code service}. */
public abstract class AnyMethodServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    /** Without this method Open Liberty refuses TRACE itself, and logs a stack trace each time. */
    @Override
    protected void doTrace(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        service(request, response);
    }
}
