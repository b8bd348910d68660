/**
 * Runs a replica on its own thread, behind the interfaces of JGroups-raft. It depends on neither the store nor the channel, so
 * it runs any state machine.
 */
@NullMarked
package io.concord.server.raft.member;

import org.jspecify.annotations.NullMarked;
