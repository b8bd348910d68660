package io.concord.raft.replica;

import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Entries that this member has appended as leader and whose outcome is not known yet. */
final class Proposals {
    private record Pending(long term, Consumer<ProposalOutcome> whenDecided) {}

    private final TreeMap<Long, Pending> byIndex = new TreeMap<>();

    /** Several callers can wait for one change of the membership. */
    void add(long index, long term, Consumer<ProposalOutcome> whenDecided) {
        byIndex.merge(
                index,
                new Pending(term, whenDecided),
                (first, next) -> first.term() == term
                        ? new Pending(term, first.whenDecided().andThen(whenDecided))
                        : next);
    }

    /** Returns whether a caller waits for the answer to an entry. */
    boolean awaits(long index) {
        return byIndex.containsKey(index);
    }

    /** Reports the outcome of the proposal at an index. Called after the entry there has been committed and applied. */
    void applied(long index, long term, byte @Nullable [] answer) {
        var pending = byIndex.remove(index);
        if (pending != null) {
            pending.whenDecided()
                    .accept(
                            pending.term() == term
                                    ? new ProposalOutcome.Applied(index, answer)
                                    : new ProposalOutcome.NotTaken());
        }
    }

    /** Reports all proposals of earlier terms as lost, because this member no longer leads in those terms. */
    void loseAllBefore(long term) {
        // Terms never decrease along the log, so the oldest proposals come first.
        while (!byIndex.isEmpty() && byIndex.firstEntry().getValue().term() < term) {
            byIndex.pollFirstEntry().getValue().whenDecided().accept(new ProposalOutcome.Lost());
        }
    }
}
