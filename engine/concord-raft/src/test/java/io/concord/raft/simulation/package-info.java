/**
 * Simulates a cluster in one thread. A seed controls the network, the disks and the clock: messages are late, duplicated,
 * reordered or lost, members crash and lose unsynced data, and disks fail. The promises of consensus are checked after each step.
 */
@NullMarked
package io.concord.raft.simulation;

import org.jspecify.annotations.NullMarked;
