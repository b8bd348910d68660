package io.concord.server.http.admission;

import jakarta.servlet.http.HttpServletResponse;
import java.util.Map;

/** The headers that the shipped server adds to every response by its {@code server.xml}, for all other hosts. */
public final class SecurityHeaders {
    private static final Map<String, String> HEADERS = Map.of(
            "X-Content-Type-Options", "nosniff",
            "Cache-Control", "no-store",
            "Referrer-Policy", "no-referrer",
            "Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'",
            "Cross-Origin-Resource-Policy", "same-origin");

    private SecurityHeaders() {}

    public static void addTo(HttpServletResponse response) {
        HEADERS.forEach(response::setHeader);
    }
}
