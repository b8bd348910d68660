package io.concord.raft.replica;

import org.jspecify.annotations.Nullable;

/** The outcome of a proposed command. */
public sealed interface ProposalOutcome {
    /**
     * The command is committed and applied.
     *
     * @param answer of the {@link TimedStateMachine}; null for a change of the membership, which the state machine does not see
     */
    // Justification: outcomes are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    record Applied(long index, byte @Nullable [] answer) implements ProposalOutcome {}

    /** The command is not in the log and never will be. */
    record NotTaken() implements ProposalOutcome {}

    /** This member lost leadership before the outcome was known. The command may still be applied. */
    record Lost() implements ProposalOutcome {}
}
