package io.concord.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.concord.cli.console.Terminal;
import io.concord.core.protocol.Headers;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import javax.net.ssl.SSLContext;

/**
 * Runs the usual commands against a port of its own, so that the JVM loads their classes. {@code bin/concord} saves those for class
 * data sharing.
 */
public final class Rehearsal {
    private static final byte[] LOOPBACK = {127, 0, 0, 1};
    private static final byte[] ENTRY = "{\"key\":\"k\",\"revision\":1,\"bytes\":1,\"contentType\":\"text/plain\"}\n"
            .getBytes(StandardCharsets.UTF_8);

    private Rehearsal() {}

    public static void main(String[] arguments) throws IOException, NoSuchAlgorithmException {
        var silent = Terminal.plain(Writer.nullWriter(), Writer.nullWriter());
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(LOOPBACK), 0), 0);
        server.createContext("/", Rehearsal::answer);
        server.start();
        var access = " --token none --endpoint http://127.0.0.1:"
                + server.getAddress().getPort();
        for (var line : List.of("--help", "--version", "put k v" + access, "get k" + access, "list" + access)) {
            var words = line.split(" ", -1);
            Concord.commandLine(silent, InputStream.nullInputStream(), OutputStream.nullOutputStream(), words)
                    .execute(words);
        }
        // The classes for HTTPS.
        SSLContext.getDefault().createSSLEngine();
        server.stop(0);
        Concord.exit(0);
    }

    private static void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().add(Headers.COUNT, "1");
            exchange.sendResponseHeaders(200, ENTRY.length);
            exchange.getResponseBody().write(ENTRY);
        }
    }
}
