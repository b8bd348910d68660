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
 */
public record Envelope(@Nullable UUID cluster, String from, UUID incarnation, String to, long term, Message message) {}
