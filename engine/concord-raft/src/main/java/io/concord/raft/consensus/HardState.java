package io.concord.raft.consensus;

import org.jspecify.annotations.Nullable;

/**
 * The state that a member must never forget (Raft figure 2): the latest term that it has seen, and its vote in that term.
 *
 * @param votedFor id of the member that got the vote; null if this member has not voted in this term
 */
public record HardState(long term, @Nullable String votedFor) {
    public static final HardState INITIAL = new HardState(0, null);
}
