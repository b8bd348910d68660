package io.concord.cli.remote;

import io.concord.core.protocol.Durations;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A streamed response that fails if no data arrives for a while, because a node that is suspended keeps its connections open.
 * Only the time in which a reader waits for data counts. If another thread closes the source, a read that waits must end, as it
 * does with {@link java.net.http.HttpClient}.
 */
final class IdleLimit extends FilterInputStream {
    private static final int CHECKS = 4;

    private final Duration limit;
    private final ScheduledExecutorService watch = Executors.newSingleThreadScheduledExecutor(task -> {
        var thread = new Thread(task, "concord-idle-limit");
        thread.setDaemon(true);
        return thread;
    });

    private volatile boolean waiting;
    private volatile long sinceNanos;
    private volatile boolean expired;

    IdleLimit(InputStream in, Duration limit) {
        super(in);
        this.limit = limit;
        long period = Math.max(1, limit.toNanos() / CHECKS);
        watch.scheduleWithFixedDelay(this::look, period, period, TimeUnit.NANOSECONDS);
    }

    private void look() {
        if (waiting && System.nanoTime() - sinceNanos >= limit.toNanos()) {
            expired = true;
            watch.shutdown();
            try {
                in.close();
            } catch (IOException e) {
                // The waiting reader reports the timeout.
            }
        }
    }

    @Override
    public int read() throws IOException {
        return waited(in::read);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        return waited(() -> in.read(bytes, offset, length));
    }

    private int waited(Read read) throws IOException {
        sinceNanos = System.nanoTime();
        waiting = true;
        try {
            return read.run();
        } catch (IOException e) {
            if (expired) {
                throw new HttpTimeoutException("no data for " + Durations.text(limit));
            }
            throw e;
        } finally {
            waiting = false;
        }
    }

    @Override
    public void close() throws IOException {
        watch.shutdownNow();
        super.close();
    }

    @FunctionalInterface
    private interface Read {
        int run() throws IOException;
    }
}
