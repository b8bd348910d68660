/**
 * Runs one member: it drives the consensus algorithm, the storage and the state machine in the only safe order. It is
 * single-threaded and has no clock, so a simulation can run it unchanged.
 */
@NullMarked
package io.concord.raft.replica;

import org.jspecify.annotations.NullMarked;
