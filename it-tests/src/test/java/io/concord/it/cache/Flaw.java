package io.concord.it.cache;

import io.concord.core.model.EntryName;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.Reply;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.transport.StoreConnection;
import io.concord.transport.WatchObserver;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Bugs that a client might have. Tests plant them in a client to show that the checks of histories and counters detect them. */
public enum Flaw {
    /** Writes without the condition on the revision for which the decision was made. */
    COMPARES_NOTHING {
        @Override
        CompletionStage<Reply> write(Flawed connection, DataOperation.Change change) {
            return connection.sound.write(
                    change instanceof DataOperation.Put put && put.precondition() instanceof Precondition.RevisionIn
                            ? new DataOperation.Put(
                                    put.at(),
                                    put.value(),
                                    Precondition.none(),
                                    put.expiry(),
                                    put.returning(),
                                    put.tags())
                            : change);
        }
    },

    /** Now and then treats an answer as lost and resends the write with another request id, so that it is applied twice. */
    RETRIES_BY_ANOTHER_ID {
        @Override
        CompletionStage<Reply> write(Flawed connection, DataOperation.Change change) {
            var first = connection.sound.write(change);
            return connection.isTurn() ? first.thenCompose(lost -> connection.sound.write(change)) : first;
        }
    },

    /** Now and then reports a write as done that was never sent. */
    FORGETS_TO_SEND {
        @Override
        CompletionStage<Reply> write(Flawed connection, DataOperation.Change change) {
            var last = connection.lastPut.get();
            var isPlain = change instanceof DataOperation.Put put
                    && put.precondition() instanceof Precondition.None
                    && !put.returning();
            if (!isPlain) {
                return connection.sound.write(change);
            }
            return last != null && connection.isTurn()
                    ? CompletableFuture.completedFuture(last)
                    : connection.sound.write(change).whenComplete((reply, failure) -> connection.lastPut.set(reply));
        }
    },

    /** Now and then answers a read with an earlier answer for the same key. */
    READS_WHAT_WAS {
        @Override
        CompletionStage<Reply> read(Flawed connection, BatchOperation.Read read) {
            if (!(read instanceof BatchOperation.Get get)) {
                return connection.sound.read(read);
            }
            var kept = connection.kept.get(get.at());
            return kept != null && connection.isTurn()
                    ? CompletableFuture.completedFuture(kept)
                    : connection.sound.read(read).whenComplete((reply, failure) -> {
                        if (reply != null) {
                            connection.kept.put(get.at(), reply);
                        }
                    });
        }
    };

    private static final int ONE_IN = 4;

    /** Returns a connection with this flaw. */
    StoreConnection in(StoreConnection sound) {
        return new Flawed(this, sound);
    }

    CompletionStage<Reply> read(Flawed connection, BatchOperation.Read read) {
        return connection.sound.read(read);
    }

    CompletionStage<Reply> write(Flawed connection, DataOperation.Change change) {
        return connection.sound.write(change);
    }

    /** A connection with a flaw, and the earlier answers that some flaws reuse. */
    private static final class Flawed implements StoreConnection {
        private final Flaw flaw;
        private final StoreConnection sound;
        private final Map<EntryName, Reply> kept = new ConcurrentHashMap<>();
        private final AtomicReference<@Nullable Reply> lastPut = new AtomicReference<>();
        private final AtomicInteger turns = new AtomicInteger();

        Flawed(Flaw flaw, StoreConnection sound) {
            this.flaw = flaw;
            this.sound = sound;
        }

        boolean isTurn() {
            return turns.incrementAndGet() % ONE_IN == 0;
        }

        @Override
        public CompletionStage<Reply> read(BatchOperation.Read read) {
            return flaw.read(this, read);
        }

        @Override
        public CompletionStage<Reply> write(DataOperation.Change change) {
            return flaw.write(this, change);
        }

        @Override
        public Subscription watch(Namespace namespace, WatchObserver observer) {
            return sound.watch(namespace, observer);
        }

        @Override
        public void close() {
            sound.close();
        }
    }
}
