package io.concord.core.linearizability;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Records the operations of clients while they run. Thread-safe. An operation that is never answered keeps an unknown outcome.
 */
public final class History {
    /** A named phase of the run. It begins at {@code from} and lasts until the next phase begins. */
    public record Phase(String name, long from) {}

    private final LongSupplier clock;
    private final List<Call> calls = Collections.synchronizedList(new ArrayList<>());
    private final List<Phase> phases = Collections.synchronizedList(new ArrayList<>());

    /** Creates a history whose times are those of {@link System#nanoTime}. */
    public History() {
        this(System::nanoTime);
    }

    /** Creates a history with another clock, which must not go back. */
    public History(LongSupplier clock) {
        this.clock = clock;
    }

    /** Records the beginning of an operation. Call this before sending the request. */
    public Call begin(String client, String key, Action action, String requestId) {
        var call = new Call(client, key, action, requestId, clock.getAsLong());
        calls.add(call);
        return call;
    }

    /** Begins the next phase of the run. */
    public void phase(String name) {
        phases.add(new Phase(name, clock.getAsLong()));
    }

    /** Returns the phases so far, in their order. */
    public List<Phase> phases() {
        synchronized (phases) {
            return List.copyOf(phases);
        }
    }

    /** Returns all operations so far, in the order of their invocation. */
    public List<Operation> operations() {
        synchronized (calls) {
            return calls.stream().map(Call::operation).toList();
        }
    }

    /** An operation that has begun. */
    public final class Call {
        private final Operation begun;
        private volatile Operation now;

        private Call(String client, String key, Action action, String requestId, long invoked) {
            begun = new Operation(client, key, action, requestId, invoked, Operation.NEVER, new Result.Unknown());
            now = begun;
        }

        /** Records the answer. */
        public void returned(Result result) {
            end(clock.getAsLong(), result);
        }

        /** Records that the outcome is unknown and that the operation may still take effect at any time. */
        public void unknown() {
            end(Operation.NEVER, new Result.Unknown());
        }

        /**
         * Records that the outcome is unknown, but that the operation takes no effect after {@code deadline} by this history's
         * clock.
         */
        public void unknownUntil(long deadline) {
            end(deadline, new Result.Unknown());
        }

        Operation operation() {
            return now;
        }

        private void end(long at, Result result) {
            now = new Operation(
                    begun.client(), begun.key(), begun.action(), begun.requestId(), begun.invoked(), at, result);
        }
    }
}
