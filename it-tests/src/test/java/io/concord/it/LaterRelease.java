package io.concord.it;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Imitates a server of a later release. It gives one answer to all requests, with an unknown member in each object. */
final class LaterRelease implements AutoCloseable {
    private final HttpServer server;

    /** @param answer the JSON that this release answers */
    LaterRelease(String answer) throws IOException {
        var json = JsonMapper.shared().readTree(answer);
        addMembers(json);
        var body = JsonMapper.shared().writeValueAsBytes(json);
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().set("Content-Type", "application/json");
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
    }

    private static void addMembers(JsonNode node) {
        node.values().forEach(LaterRelease::addMembers);
        if (node instanceof ObjectNode object) {
            object.put("addedLater", true);
        }
    }

    String endpoint() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
