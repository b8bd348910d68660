package io.concord.client.internal.locks;

import io.concord.client.HeldLock;
import io.concord.client.Semaphores;
import io.concord.client.Ttl;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Semaphores: locks whose queues have permits. */
public record QueuedSemaphores(QueuedLocks locks) implements Semaphores {
    @Override
    public CompletableFuture<HeldLock> acquireAsync(String name, int permits, Duration wait) {
        return locks.acquire(
                new RemoteQueue(
                        locks.calls(),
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
