package io.concord.server.http.warmup;

import io.concord.core.protocol.Headers;
import io.concord.core.protocol.Routes;
import io.concord.core.protocol.batch.BatchCodec;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.BatchRequest;
import io.concord.core.protocol.batch.ConnectionRequest;
import io.concord.server.service.Caller;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;

/** One request of each kind that clients send. None changes data. The JDK's HTTP client would take longer to load than all of them. */
record OwnRequests(OwnPort port, String authorization) {
    /** Its last two digits tell OpenTelemetry not to record the request (W3C Trace Context). */
    private static final String NOT_TRACED = "traceparent: 00-c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0-c0c0c0c0c0c0c0c0-00";

    private static final String UPGRADE = "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
            + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==";
    private static final int BINARY_FRAME = 0x82;
    private static final int CLOSE_FRAME = 0x88;
    private static final int MASKED = 0x80;
    private static final byte[] NORMAL_CLOSURE = {0x03, (byte) 0xe8};
    private static final byte[] NO_BODY = {};

    /** @throws IOException also for an answer that shows that a request has not reached its code */
    void send() throws IOException {
        var at = Caller.WARM_UP_ENTRY;
        var entry = Routes.NAMESPACES + "/" + at.namespace() + "/kv/" + at.key();
        var batch = BatchCodec.encode(new BatchRequest(List.of(new BatchOperation.Get(at, false))));
        exchange("GET " + Routes.AUTHZ_SELF, "Accept: application/json", NO_BODY, 200);
        exchange("GET " + entry, "Accept: */*", NO_BODY, 404);
        // The node refuses the deadline before it looks at the permission, so no metric counts a refusal.
        exchange("PUT " + Routes.KV + "/" + at.key(), Headers.DEADLINE + ": " + Instant.EPOCH, NO_BODY, 503);
        exchange("POST " + Routes.BATCH, "Content-Type: " + BatchCodec.MEDIA_TYPE, batch, 200);
        overStandingConnection(batch);
    }

    private void exchange(String request, String header, byte[] body, int status) throws IOException {
        try (var socket = port.connect()) {
            socket.getOutputStream()
                    .write(head(request, header + "\r\nConnection: close\r\nContent-Length: " + body.length));
            socket.getOutputStream().write(body);
            answer(socket, request, status).transferTo(Writer.nullWriter());
        }
    }

    private void overStandingConnection(byte[] batch) throws IOException {
        try (var socket = port.connect()) {
            var request = "GET " + Routes.CONNECTION;
            var out = socket.getOutputStream();
            out.write(head(request, UPGRADE));
            var in = answer(socket, request, 101);
            out.write(frame(BINARY_FRAME, new ConnectionRequest(1, 0, 0, "", ByteBuffer.wrap(batch)).encode()));
            if (in.read() < 0) {
                throw new IOException("the standing connection has ended without an answer");
            }
            out.write(frame(CLOSE_FRAME, NORMAL_CLOSURE));
            in.transferTo(Writer.nullWriter());
        }
    }

    private byte[] head(String request, String headers) {
        return String.join(
                        "\r\n",
                        request + " HTTP/1.1",
                        "Host: localhost",
                        "Authorization: " + authorization,
                        NOT_TRACED,
                        headers,
                        "\r\n")
                .getBytes(StandardCharsets.US_ASCII);
    }

    /** Reads the head of the answer, and returns the rest. */
    private static BufferedReader answer(Socket socket, String request, int status) throws IOException {
        var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
        var line = in.readLine();
        if (line == null || !line.startsWith("HTTP/1.1 " + status)) {
            throw new IOException("the answer to " + request + " is " + line);
        }
        while (line != null && !line.isEmpty()) {
            line = in.readLine();
        }
        return in;
    }

    /** Returns a frame for at most 125 bytes, with a mask of zeros (RFC 6455 §5.2). */
    private static byte[] frame(int kind, byte[] payload) {
        return ByteBuffer.allocate(6 + payload.length)
                .put((byte) kind)
                .put((byte) (MASKED | payload.length))
                .putInt(0)
                .put(payload)
                .array();
    }
}
