package io.concord.transport.http;

import io.concord.core.protocol.Durations;
import io.concord.transport.runtime.Timer;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A streamed answer that fails if one read waits for too long, because a suspended node keeps its connections open. It counts
 * ticks, so the time for which this process is suspended does not count.
 */
public final class IdleLimit extends FilterInputStream {
    private static final int TICKS = 12;

    private final Duration limit;
    private final Timer timer;
    private final Executor aside;
    private final AtomicInteger silentTicks = new AtomicInteger();
    private volatile boolean isReading;
    private volatile boolean isClosed;

    /** @param aside runs the task that closes the stream, which ends the waiting read */
    public IdleLimit(InputStream body, Duration limit, Timer timer, Executor aside) {
        super(body);
        this.limit = limit;
        this.timer = timer;
        this.aside = aside;
        listen();
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        silentTicks.set(0);
        isReading = true;
        try {
            return in.read(bytes, offset, length);
        } catch (IOException e) {
            throw silentTicks.get() < TICKS ? e : new HttpTimeoutException("no data for " + Durations.text(limit));
        } finally {
            isReading = false;
        }
    }

    @Override
    public void close() {
        isClosed = true;
        close(in);
    }

    public static void close(InputStream body) {
        try {
            body.close();
        } catch (IOException e) {
            // The stream has ended already.
        }
    }

    private void listen() {
        timer.after(limit.toNanos() / TICKS, () -> {
            if (isReading && silentTicks.incrementAndGet() >= TICKS) {
                aside.execute(this::close);
            } else if (!isClosed) {
                listen();
            }
        });
    }
}
