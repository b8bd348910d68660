package io.concord.server.http.warmup;

import io.concord.core.model.EntryName;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.model.RequestId;
import io.concord.core.model.Value;
import io.concord.core.operation.DataOperation;
import io.concord.core.protocol.Routes;
import io.concord.core.protocol.batch.BatchCodec;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.BatchRequest;
import io.concord.server.config.WarmUpSettings;
import io.concord.server.http.callers.WarmUpToken;
import io.concord.server.service.Deadline;
import io.concord.server.service.NamedThreads;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to this node after its start. The warm-up is over after its last request, after a failure, or when its time is
 * up. That time counts from when the node has joined the cluster, because the node would not be ready earlier anyway.
 */
public final class WarmUp implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(WarmUp.class.getName());

    /** HotSpot compiles a method after 200 calls, and each kind of request is at least a quarter of all. */
    static final int REQUESTS = 1_000;

    private static final long POLL_MILLIS = 50;
    private static final String VALUE_TYPE = "text/plain";
    private static final int VALUE_BYTES = 100;

    private final WarmUpSettings settings;
    private final WarmUpToken token;
    private final BooleanSupplier hasJoined;
    private final Thread thread = new NamedThreads("concord-warm-up").newThread(this::run);
    private volatile boolean ended;

    // Guarded by this.
    private @Nullable Deadline deadline;

    /** @param hasJoined returns whether this node follows a leader or leads */
    public WarmUp(WarmUpSettings settings, WarmUpToken token, BooleanSupplier hasJoined) {
        this.settings = settings;
        this.token = token;
        this.hasJoined = hasJoined;
        this.ended = settings.address().isEmpty();
    }

    /** Starts the warm-up in the background, unless it is switched off. */
    public void start() {
        if (!ended) {
            thread.start();
        }
    }

    /** Returns whether the warm-up no longer delays readiness. Its last request may still be under way. */
    public synchronized boolean isOver() {
        if (ended) {
            return true;
        }
        if (deadline == null && hasJoined.getAsBoolean()) {
            deadline = Deadline.in(settings.timeMax());
        }
        return deadline != null && deadline.hasPassed();
    }

    /** Sends no further request. */
    @Override
    public void close() {
        ended = true;
    }

    private void run() {
        try {
            var startNanos = System.nanoTime();
            int sent = sendAll(settings.address().orElseThrow(), token.issue());
            LOG.log(
                    Level.INFO,
                    "the warm-up took {0} ms for {1} of {2} requests",
                    Long.toString((System.nanoTime() - startNanos) / 1_000_000),
                    Integer.toString(sent),
                    Integer.toString(REQUESTS));
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.INFO, "the warm-up ended early, so the first requests may be slow: {0}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            token.revoke();
            ended = true;
        }
    }

    /** Returns the number of requests that were answered. */
    private int sendAll(InetSocketAddress address, String authorization) throws IOException, InterruptedException {
        try (var port = connect(address, authorization)) {
            int sent = 0;
            while (sent < REQUESTS && !isOver()) {
                send(port, sent++);
            }
            return sent;
        }
    }

    /** Waits for the port, because Open Liberty opens it only after the application has started. */
    private OwnPort connect(InetSocketAddress address, String authorization) throws IOException, InterruptedException {
        while (true) {
            try {
                return new OwnPort(address, authorization);
            } catch (ConnectException e) {
                if (isOver()) {
                    throw e;
                }
                Thread.sleep(POLL_MILLIS);
            }
        }
    }

    private static void send(OwnPort port, int number) throws IOException {
        switch (number % 4) {
            case 1 -> port.send("POST " + Routes.BATCH, BatchCodec.MEDIA_TYPE, batch(number));
            case 2 -> port.send("GET " + WarmUpToken.ENTRY_PATH);
            default -> port.send("PUT " + WarmUpToken.ENTRY_PATH, VALUE_TYPE, new byte[VALUE_BYTES]);
        }
    }

    /** Returns a put and a get, as the Java client sends them. */
    private static byte[] batch(int number) {
        var at = new EntryName(Namespace.DEFAULT, new Key("key-" + number));
        var put = new DataOperation.Put(
                at, Value.of(new byte[VALUE_BYTES], VALUE_TYPE), Precondition.none(), Expiry.byDefault(), false);
        return BatchCodec.encode(new BatchRequest(List.of(
                new BatchOperation.Write(new RequestId("request-" + number), BatchOperation.Write.FIRST_UNKNOWN, put),
                new BatchOperation.Get(at, false))));
    }
}
