package io.concord.it;

import io.concord.core.model.EntryName;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.protocol.Routes;
import io.concord.core.protocol.batch.BatchCodec;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.BatchRequest;
import io.concord.core.protocol.batch.ConnectionAnswer;
import io.concord.core.protocol.batch.ConnectionRequest;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A standing connection that, unlike the client, neither reconnects nor falls back to HTTP. */
final class RawConnection implements WebSocket.Listener, AutoCloseable {
    private final ByteArrayOutputStream message = new ByteArrayOutputStream();
    private volatile CompletableFuture<Integer> status = new CompletableFuture<>();
    private final WebSocket socket;

    RawConnection(HttpClient http, String endpoint, String token) {
        socket = http.newWebSocketBuilder()
                .header("Authorization", "Bearer " + token)
                .connectTimeout(Duration.ofMinutes(1))
                .buildAsync(URI.create(endpoint.replaceFirst("http", "ws") + Routes.CONNECTION), this)
                .join();
    }

    /** Returns the status of a read. */
    int read() {
        status = new CompletableFuture<>();
        var get = new BatchOperation.Get(new EntryName(new Namespace("default"), new Key("absent")), false);
        var batch = ByteBuffer.wrap(BatchCodec.encode(new BatchRequest(List.of(get))));
        socket.sendBinary(ByteBuffer.wrap(new ConnectionRequest(1, 0, 0, "", batch).encode()), true)
                .join();
        return status.orTimeout(1, TimeUnit.MINUTES).join();
    }

    @Override
    public @Nullable CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean last) {
        while (data.hasRemaining()) {
            message.write(data.get());
        }
        if (last) {
            status.complete(ConnectionAnswer.decode(message.toByteArray()).status());
            message.reset();
        }
        from.request(1);
        return null;
    }

    @Override
    public void close() {
        socket.abort();
    }
}
