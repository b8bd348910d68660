package io.concord.raft.consensus;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A message with its sender, receiver and term.
 *
 * @param cluster id of the sender's cluster; null until the sender knows it for certain
 * @param from id of the sender
 * @param incarnation id of the sender's data directory
 * @param to id of the receiver
 * @param term the sender's term; in a {@link Message.PreVote} and in an answer that grants it, the term of the intended election
 * @param toIncarnation the only data directory of the receiver to which the transport may deliver the message; null for any. It is
 *     not encoded
 */
public record Envelope(
        @Nullable UUID cluster,
        String from,
        UUID incarnation,
        String to,
        long term,
        Message message,
        @Nullable UUID toIncarnation) {
    /** Creates an envelope for any process with the receiver's id. */
    public Envelope(@Nullable UUID cluster, String from, UUID incarnation, String to, long term, Message message) {
        this(cluster, from, incarnation, to, term, message, null);
    }

    Envelope onlyFor(UUID receiver) {
        return new Envelope(cluster, from, incarnation, to, term, message, receiver);
    }

    /** Returns whether the process with this data directory may get the message. */
    public boolean mayReach(@Nullable UUID receiver) {
        return toIncarnation == null || toIncarnation.equals(receiver);
    }
}
