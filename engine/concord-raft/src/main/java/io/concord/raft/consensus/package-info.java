/**
 * The Raft consensus algorithm as a deterministic state machine: messages, time and the log go in, messages come out. It has no
 * thread, clock, socket or file, so any schedule can be replayed from its seed.
 */
@NullMarked
package io.concord.raft.consensus;

import org.jspecify.annotations.NullMarked;
