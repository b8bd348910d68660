package io.concord.server.http.admission;

import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Objects;

/** Serves the OpenAPI document below Concord's context root. In the shipped server, Open Liberty serves this path. */
@WebServlet(urlPatterns = "/openapi", asyncSupported = true)
public class OpenApiEndpoint extends HttpServlet {
    private static final long serialVersionUID = 1L;

    // Justification: field injection, because the container wants a servlet to have a constructor without parameters.
    @Inject
    @SuppressWarnings("serial")
    PathGate gate;

    /** Without this method Open Liberty refuses TRACE itself, and logs a stack trace each time. */
    @Override
    protected void doTrace(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.sendError(HttpServletResponse.SC_METHOD_NOT_ALLOWED);
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        gate.doFilter(request, response, (admitted, ignored) -> {
            try (var document = OpenApiEndpoint.class.getResourceAsStream("/META-INF/openapi.yaml")) {
                response.setStatus(HttpServletResponse.SC_OK);
                response.setContentType("application/yaml");
                Objects.requireNonNull(document).transferTo(response.getOutputStream());
            }
        });
    }
}
