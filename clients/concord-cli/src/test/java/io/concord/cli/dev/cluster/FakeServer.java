package io.concord.cli.dev.cluster;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * Replaces Open Liberty in tests. Answers {@code /health/ready} as the {@code FAKE_*} variables say, and writes its environment
 * to its output directory and some data to its data directory.
 */
public final class FakeServer {
    private FakeServer() {}

    public static void main(String[] arguments) throws IOException {
        Map<String, String> environment = new TreeMap<>(System.getenv());
        Files.writeString(Path.of(environment.get("WLP_OUTPUT_DIR"), "environment"), environment.toString());
        System.out.println("[AUDIT   ] CWWKE0001I: The server " + String.join(" ", arguments) + " has been launched.");
        if (environment.containsKey("FAKE_EXIT")) {
            System.out.println("[ERROR   ] CWWKZ0002E: concord.log.sync is 'maybe'; it must be 'always'");
            System.exit(Integer.parseInt(environment.get("FAKE_EXIT")));
        }
        Files.writeString(Path.of(environment.get("CONCORD_DATA_DIR"), "log"), "entry");
        serve(Integer.parseInt(environment.get("CONCORD_HTTP_PORT")), environment.getOrDefault("FAKE_HEALTH", ""));
    }

    /**
     * Answers health checks: ready if {@code down} is empty, otherwise not ready with {@code down} as the body. Uses a plain socket,
     * because the HTTP server of the JDK takes several times as long to start.
     */
    private static void serve(int port, String down) throws IOException {
        var body = down.isEmpty() ? "{\"status\":\"UP\",\"checks\":[]}" : down;
        var answer = "HTTP/1.1 " + (down.isEmpty() ? "200 OK" : "503 Service Unavailable") + "\r\nContent-Length: "
                + body.length() + "\r\nConnection: close\r\n\r\n" + body;
        try (var server = new ServerSocket(port, 50, InetAddress.getLoopbackAddress())) {
            while (true) {
                answer(server.accept(), answer.getBytes(StandardCharsets.US_ASCII));
            }
        }
    }

    private static void answer(Socket client, byte[] answer) {
        try (client) {
            var request = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
            var line = request.readLine();
            while (line != null && !line.isEmpty()) {
                line = request.readLine();
            }
            client.getOutputStream().write(answer);
        } catch (IOException e) {
            // The client has closed the connection.
        }
    }
}
