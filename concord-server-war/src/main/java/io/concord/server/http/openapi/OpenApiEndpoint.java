package io.concord.server.http.openapi;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.core.protocol.ErrorCode;
import io.concord.server.http.admission.PathGate;
import io.concord.server.http.admission.ReadOnlyPath;
import io.concord.server.http.paths.RequestPath;
import io.concord.server.http.problems.AnyMethodServlet;
import io.concord.server.http.problems.Problem;
import io.concord.server.http.requests.Accept;
import io.concord.server.service.RequestFailure;
import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** Serves the OpenAPI document as YAML or JSON, and Swagger UI as its page. */
@WebServlet(urlPatterns = "/openapi/*", asyncSupported = true)
public class OpenApiEndpoint extends AnyMethodServlet {
    private static final long serialVersionUID = 1L;

    private static final String PAGE = "/openapi/ui/";
    private static final String SCRIPT = "text/javascript;charset=utf-8";

    /** The files of the page, with their types. */
    private static final Map<String, String> FILES = Map.of(
            "index.html",
            "text/html;charset=utf-8",
            "start.js",
            SCRIPT,
            "swagger-ui-bundle.js",
            SCRIPT,
            "swagger-ui.css",
            "text/css;charset=utf-8");

    private static final String POLICY =
            "default-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; frame-ancestors 'none'";
    private static final Pattern FORMAT_JSON = Pattern.compile("(?:^|&)format=(?i:json)(?:&|$)");

    // Justification: field injection, because the container wants a servlet to have a constructor without parameters.
    @Inject
    @SuppressWarnings("serial")
    PathGate gate;

    /** The document as JSON; null until a caller asks for it. */
    private transient volatile @Nullable String json;

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        try {
            ReadOnlyPath.check(request, response);
            gate.doFilter(request, response, (admitted, ignored) -> answer(request, response));
        } catch (RequestFailure e) {
            new Problem(e.code(), String.valueOf(e.getMessage())).sendTo(response);
        }
    }

    private void answer(HttpServletRequest request, HttpServletResponse response) throws IOException {
        var path = RequestPath.of(request);
        if (List.of("/openapi", "/openapi/").contains(path)) {
            sendDocument(request, response);
        } else if (PAGE.equals(path + "/")) {
            // Relative, because a proxy may add a prefix to the path.
            response.setStatus(HttpServletResponse.SC_FOUND);
            response.setHeader("Location", "ui/");
            response.setContentLength(0);
        } else if (path.startsWith(PAGE)) {
            sendFile(path.equals(PAGE) ? "index.html" : path.substring(PAGE.length()), request, response);
        } else {
            throw noSuchPath();
        }
    }

    private void sendDocument(HttpServletRequest request, HttpServletResponse response) throws IOException {
        var preferred = Accept.of(request).preferred("text/plain", "application/yaml", "application/json");
        var wantsJson = preferred.equals(Optional.of("application/json"))
                || FORMAT_JSON.matcher(String.valueOf(request.getQueryString())).find();
        var text = wantsJson ? json() : yaml();
        var type = wantsJson ? "application/json" : "text/plain";
        send(text.getBytes(StandardCharsets.UTF_8), type + ";charset=utf-8", request, response);
    }

    private String yaml() throws IOException {
        var file = read(OpenApiEndpoint.class.getResourceAsStream("/META-INF/openapi.yaml"));
        var root = getServletContext().getContextPath();
        var text = new String(file, StandardCharsets.UTF_8);
        return root.isEmpty() ? text : text.replace("\n  - url: /\n", "\n  - url: " + root + "\n");
    }

    private String json() throws IOException {
        var text = json;
        if (text == null) {
            Map<String, Object> document = new Yaml(new SafeConstructor(new LoaderOptions())).load(yaml());
            text = JSON.createObjectBuilder(document).build().toString();
            json = text;
        }
        return text;
    }

    private void sendFile(String name, HttpServletRequest request, HttpServletResponse response) throws IOException {
        var type = FILES.get(name);
        if (type == null) {
            throw noSuchPath();
        }
        response.setHeader("Content-Security-Policy", POLICY);
        response.setHeader("X-Frame-Options", "DENY");
        send(read(getServletContext().getResourceAsStream("/WEB-INF/openapi-page/" + name)), type, request, response);
    }

    private static void send(byte[] body, String type, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        response.setStatus(HttpServletResponse.SC_OK);
        if (request.getMethod().equals("OPTIONS")) {
            response.setHeader("Allow", ReadOnlyPath.ALLOW);
            return;
        }
        response.setContentType(type);
        response.setContentLength(body.length);
        if (request.getMethod().equals("GET")) {
            response.getOutputStream().write(body);
        }
    }

    private static byte[] read(@Nullable InputStream file) throws IOException {
        try (var in = Objects.requireNonNull(file, "the WAR has the file")) {
            return in.readAllBytes();
        }
    }

    private static RequestFailure noSuchPath() {
        return new RequestFailure(ErrorCode.NOT_FOUND, "no such path; see /openapi and " + PAGE);
    }
}
