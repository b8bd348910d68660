package io.concord.core.relay;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A poll or a writer's request that the {@link NoticeBoard} holds. It occupies neither a thread nor a timer. */
public final class HeldRequest {
    final long untilMillis;

    private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    private volatile boolean isMet;

    HeldRequest(long untilMillis) {
        this.untilMillis = untilMillis;
    }

    /** Completes in {@link #resume}: with true if the awaited event has happened, and with false if the board has stopped waiting. */
    public CompletionStage<Boolean> resumed() {
        return resumed;
    }

    /** Continues the request on this thread. */
    public void resume() {
        resumed.complete(isMet);
    }

    HeldRequest met() {
        isMet = true;
        return this;
    }
}
