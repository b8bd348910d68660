/**
 * One member at work: the replica on its thread, behind the interfaces of JGroups-raft. It knows neither the store nor the
 * channel, so it runs any state machine.
 */
@NullMarked
package io.concord.server.raft.member;

import org.jspecify.annotations.NullMarked;
