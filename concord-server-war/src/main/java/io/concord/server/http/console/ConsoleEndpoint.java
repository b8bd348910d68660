package io.concord.server.http.console;

import io.concord.core.protocol.ErrorCode;
import io.concord.server.config.ConfigKey;
import io.concord.server.config.ConsoleSettings;
import io.concord.server.config.NodeConfig;
import io.concord.server.http.admission.Admission;
import io.concord.server.http.paths.RequestPath;
import io.concord.server.http.problems.AnyMethodServlet;
import io.concord.server.http.problems.Problem;
import io.concord.server.service.RequestFailure;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Serves the files of the console. They need no token, because they have nothing from the store. */
@WebServlet(urlPatterns = ConsoleEndpoint.PATH + "/*", asyncSupported = true)
public class ConsoleEndpoint extends AnyMethodServlet {
    static final String PATH = "/console";
    static final List<String> METHODS = List.of("GET", "HEAD");

    /** Relative, because a proxy may add a prefix to the path. */
    static final String LOCATION = "console/";

    private static final long serialVersionUID = 1L;

    /** An element of {@code Accept-Encoding} that accepts gzip. The weight 0 refuses it. */
    private static final Pattern GZIP = Pattern.compile("(?i)gzip(?:\\s*;\\s*q=(?:1|0\\.0*[1-9]).*)?");

    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
            + " worker-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; connect-src 'self'";

    // Justification: field injection, because the container wants a servlet to have a constructor without parameters.
    @Inject
    @SuppressWarnings("serial")
    NodeConfig config;

    @Inject
    @SuppressWarnings("serial")
    Admission admission;

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try {
            check(request, response);
            var path = RequestPath.of(request);
            if (path.equals(PATH)) {
                redirect(response);
            } else {
                var file = find(path, acceptsGzip(request))
                        .orElseThrow(() -> new RequestFailure(
                                ErrorCode.NOT_FOUND, "the console has no such file; open " + PATH + "/"));
                send(file, request, response);
            }
        } catch (RequestFailure e) {
            new Problem(e.code(), String.valueOf(e.getMessage())).sendTo(response);
        }
    }

    private void check(HttpServletRequest request, HttpServletResponse response) {
        admission.admitWithoutCaller(request);
        if (!config.console().enabled()) {
            throw new RequestFailure(
                    ErrorCode.NOT_FOUND, "the console is switched off (" + ConfigKey.CONSOLE_ENABLED.key() + ")");
        }
        if (!METHODS.contains(request.getMethod())) {
            response.setHeader("Allow", "GET, HEAD");
            throw new RequestFailure(
                    ErrorCode.METHOD_NOT_ALLOWED, "the console's files are read-only; use GET or HEAD");
        }
    }

    /** {@code sendRedirect} may make the location absolute. */
    private static void redirect(HttpServletResponse response) {
        response.setStatus(HttpServletResponse.SC_FOUND);
        response.setHeader("Location", LOCATION);
        response.setContentLength(0);
    }

    private Optional<ConsoleFile> find(String path, boolean gzip) throws IOException {
        if (!path.startsWith(PATH + "/")) {
            return Optional.empty();
        }
        var name = path.substring(PATH.length() + 1);
        return name.equals("settings.json")
                ? Optional.of(ConsoleFile.of(config.console()))
                : ConsoleFile.read(name.isEmpty() ? "index.html" : name, gzip);
    }

    private static boolean acceptsGzip(HttpServletRequest request) {
        return Collections.list(request.getHeaders("Accept-Encoding")).stream()
                .flatMap(line -> Stream.of(line.split(",", -1)))
                .map(String::strip)
                .anyMatch(GZIP.asMatchPredicate());
    }

    private void send(ConsoleFile file, HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setStatus(HttpServletResponse.SC_OK);
        response.setContentType(file.type());
        response.setContentLength(file.bytes().length);
        response.setHeader("Content-Security-Policy", policy(config.console()));
        response.setHeader("Cache-Control", file.immutable() ? "public, max-age=31536000, immutable" : "no-store");
        response.setHeader("Vary", "Accept-Encoding");
        if (file.gzip()) {
            response.setHeader("Content-Encoding", "gzip");
        }
        if (request.getMethod().equals("GET")) {
            response.getOutputStream().write(file.bytes());
        }
    }

    private static String policy(ConsoleSettings settings) {
        return settings.provider()
                .map(provider -> POLICY + " " + String.join(" ", provider.origins()))
                .orElse(POLICY);
    }
}
