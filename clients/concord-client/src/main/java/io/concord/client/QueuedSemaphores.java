package io.concord.client;

import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Semaphores: locks whose queues have permits. */
record QueuedSemaphores(QueuedLocks locks) implements Semaphores {
    @Override
    public CompletableFuture<HeldLock> acquireAsync(String name, int permits, Duration wait) {
        return locks.acquire(
                new RemoteQueue(
                        locks.client(),
                        "semaphore",
                        Routes.SEMAPHORE,
                        name,
                        request -> request.with(QueryParameters.PERMITS, permits)),
                wait);
    }

    @Override
    public Semaphores with(Ttl ttl) {
        return new QueuedSemaphores(locks.with(ttl));
    }
}
