package io.concord.raft.simulation;

import io.concord.raft.consensus.Entry;
import io.concord.raft.consensus.HardState;
import io.concord.raft.consensus.RaftStorage;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Storages with one fault each, to test the simulation. */
final class FlawedStorage {
    /** Forgets the saved term at a restart. Only the term of the last entry remains. */
    static final UnaryOperator<RaftStorage> FORGETS_TERM = storage -> new ForwardingStorage(storage) {
        private @Nullable HardState saved;

        @Override
        public HardState hardState() {
            return saved == null ? new HardState(Math.max(0, termAt(lastIndex())), null) : saved;
        }

        @Override
        public void save(HardState state) {
            saved = state;
            if (state.term() >= super.hardState().term()) {
                super.save(state);
            }
        }
    };

    /** Keeps entries that the leader replaces. */
    static final UnaryOperator<RaftStorage> KEEPS_CONFLICTS = storage -> new ForwardingStorage(storage) {
        @Override
        public void truncateFrom(long index) {
            // The planted fault: removes nothing.
        }

        @Override
        public void append(List<Entry> entries) {
            var next = lastIndex() + 1;
            var missing =
                    entries.stream().filter(entry -> entry.index() >= next).toList();
            if (!missing.isEmpty()) {
                super.append(missing);
            }
        }
    };

    private FlawedStorage() {}
}
