package io.concord.server.http.problems;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** A servlet that must override {@code service}, where it answers or refuses every method of HTTP itself. */
public abstract class AnyMethodServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    /** Without this method Open Liberty refuses TRACE itself, and logs a stack trace each time. */
    @Override
    protected void doTrace(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        service(request, response);
    }
}
