package io.concord.server.http.flags;

import io.concord.server.http.requests.SerialWork;
import io.concord.server.service.Deadline;
import io.concord.server.service.UnavailableException;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The one thread that evaluates flags for services, which thus never wait for a list or a preview. Its queue is long, because
 * concurrent reads complete together, and a waiting request holds only the text of its context.
 */
@ApplicationScoped
public class EvaluationThread extends SerialWork {

    private static final int WAITING_MAX = 512;

    private final CompiledFlags compiled =
            CompiledFlags.forHeap(Runtime.getRuntime().maxMemory());

    public EvaluationThread() {
        super("evaluations", WAITING_MAX);
    }

    /** Returns the flags that this thread has compiled. Only work on this thread may use them. */
    public CompiledFlags compiled() {
        return compiled;
    }

    /** Fails as {@code unavailable} if the deadline passes in the queue, so that expensive flags cannot build a backlog. */
    public <T> CompletionStage<T> runBefore(Deadline deadline, Supplier<T> work) {
        return run(() -> {
            if (deadline.hasPassed()) {
                throw UnavailableException.notNow(
                        "the timeout ended while this node evaluated other flags; retry later");
            }
            return work.get();
        });
    }
}
