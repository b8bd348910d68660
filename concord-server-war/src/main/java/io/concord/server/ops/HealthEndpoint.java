package io.concord.server.ops;

import static io.concord.server.json.JsonFactory.JSON;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Serves the probes below Concord's context root, in the format of MicroProfile Health. In the shipped server, Open Liberty serves
 * these paths.
 */
@WebServlet(
        urlPatterns = {"/health", "/health/live", "/health/ready", "/health/started"},
        asyncSupported = true)
public class HealthEndpoint extends HttpServlet {
    private static final long serialVersionUID = 1L;

    // Justification: field injection, because the container wants a servlet to have a constructor without parameters.
    @Inject
    @SuppressWarnings("serial")
    Probes probes;

    /** Without this method Open Liberty refuses TRACE itself, and logs a stack trace each time. */
    @Override
    protected void doTrace(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.sendError(HttpServletResponse.SC_METHOD_NOT_ALLOWED);
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        var results = switch (request.getServletPath()) {
            case "/health/live" -> List.of(probes.live());
            case "/health/ready" -> List.of(probes.ready());
            case "/health/started" -> List.of(probes.started());
            default -> List.of(probes.live(), probes.ready(), probes.started());
        };
        var checks = JSON.createArrayBuilder();
        results.forEach(result -> checks.add(JSON.createObjectBuilder()
                .add("name", result.name())
                .add("status", word(result.isUp()))
                .add("data", JSON.createObjectBuilder(result.data()))));
        var isUp = results.stream().allMatch(Probes.Result::isUp);
        var body = JSON.createObjectBuilder().add("status", word(isUp)).add("checks", checks);
        response.setStatus(isUp ? HttpServletResponse.SC_OK : HttpServletResponse.SC_SERVICE_UNAVAILABLE);
        response.setContentType("application/json");
        response.getOutputStream().write(body.build().toString().getBytes(StandardCharsets.UTF_8));
    }

    private static String word(boolean isUp) {
        return isUp ? "UP" : "DOWN";
    }
}
