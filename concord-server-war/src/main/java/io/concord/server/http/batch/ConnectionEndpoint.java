package io.concord.server.http.batch;

import io.concord.core.protocol.Routes;
import io.concord.core.protocol.batch.ConnectionRequest;
import io.concord.server.http.audit.RequestLine;
import io.concord.server.http.requests.Query;
import io.concord.server.service.Deadline;
import io.concord.server.service.RequestFailure;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import jakarta.websocket.DeploymentException;
import jakarta.websocket.Extension;
import jakarta.websocket.server.ServerContainer;
import jakarta.websocket.server.ServerEndpointConfig;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Opens standing connections. A servlet, not an endpoint that the container finds, so that a handshake is checked, answered and
 * recorded like every other request.
 */
@WebServlet(urlPatterns = Routes.CONNECTION)
public class ConnectionEndpoint extends CallServlet {
    private static final long serialVersionUID = 1L;

    /** Name of this operation in the metrics. */
    private static final String OPERATION = "connect";

    private static final String PROTOCOL = "websocket";
    private static final String VERSION = "13";
    private static final int KEY_BYTES = 16;

    // Justification: field injection, because the container wants a servlet to have a constructor without parameters.
    @Inject
    @SuppressWarnings("serial")
    ConnectionCalls batches;

    @Inject
    @SuppressWarnings("serial")
    Connections connections;

    @Override
    void serve(ServletCalls.Call call, HttpServletRequest request, HttpServletResponse response) {
        var caller = call.admitted().caller();
        if (!call.has("GET", Routes.CONNECTION)) {
            return;
        }
        call.setOperation(OPERATION);
        Query.of(request, Set.of());
        requireHandshake(request);
        store.requireAnything(caller, Deadline.in(config.requestTimeout()));
        open(new Connection(connections, batches, new Peer(RequestLine.of(request), caller)), request, response);
        call.succeeded(HttpServletResponse.SC_SWITCHING_PROTOCOLS);
    }

    /** Checks the headers of the handshake (RFC 6455 §4.2.1), because the container gives no reason when it refuses one. */
    private static void requireHandshake(HttpServletRequest request) {
        if (!PROTOCOL.equalsIgnoreCase(request.getHeader("Upgrade"))
                || !lower(request.getHeader("Connection")).contains("upgrade")
                || !VERSION.equals(request.getHeader("Sec-WebSocket-Version"))
                || !isKey(request.getHeader("Sec-WebSocket-Key"))) {
            throw RequestFailure.invalid("this path serves WebSockets only (RFC 6455, version " + VERSION
                    + "); if the client sent the headers for one, a proxy has removed them");
        }
    }

    private static String lower(@Nullable String header) {
        return header == null ? "" : header.toLowerCase(Locale.ROOT);
    }

    private static boolean isKey(@Nullable String header) {
        try {
            return header != null && Base64.getDecoder().decode(header.strip()).length == KEY_BYTES;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static void open(Connection connection, HttpServletRequest request, HttpServletResponse response) {
        var container = (ServerContainer) request.getServletContext().getAttribute(ServerContainer.class.getName());
        var endpoint = ServerEndpointConfig.Builder.create(Connection.class, Routes.CONNECTION)
                .configurator(new Handshake(connection))
                .build();
        try {
            container.upgradeHttpToWebSocket(new WithoutSession(request), response, endpoint, Map.of());
        } catch (IOException | DeploymentException e) {
            throw new IllegalStateException("the container could not open a WebSocket", e);
        }
    }

    /** Gives the container the connection. The defaults of the other methods would look for the container's own configurator. */
    private static final class Handshake extends ServerEndpointConfig.Configurator {
        private final Connection connection;

        Handshake(Connection connection) {
            this.connection = connection;
        }

        @Override
        public <T> T getEndpointInstance(Class<T> type) {
            return type.cast(connection);
        }

        /** Admission has checked the origin. */
        @Override
        public boolean checkOrigin(String origin) {
            return true;
        }

        /** Chooses the preferred subprotocol among those that the client offers. */
        @Override
        public String getNegotiatedSubprotocol(List<String> supported, List<String> requested) {
            return ConnectionRequest.SUBPROTOCOLS.stream()
                    .filter(requested::contains)
                    .findFirst()
                    .orElse("");
        }

        @Override
        public List<Extension> getNegotiatedExtensions(List<Extension> installed, List<Extension> requested) {
            return List.of();
        }
    }

    /** Keeps the container from creating an HTTP session with a cookie for each connection. */
    private static final class WithoutSession extends HttpServletRequestWrapper {
        WithoutSession(HttpServletRequest request) {
            super(request);
        }

        @Override
        public @Nullable HttpSession getSession() {
            return null;
        }

        @Override
        public @Nullable HttpSession getSession(boolean create) {
            return null;
        }
    }
}
