/**
 * Sends this instance's evictions to the leader, and resends them until a leader confirms them. The leader passes such a <i>notice</i>
 * on to the other instances from its memory, without the Raft log. A <i>write intent</i> is a notice before a commit, which the
 * leader carries out if the writer dies.
 *
 * <p>A <i>lease</i> here is an instance's right to answer from memory for two seconds after a heartbeat.
 */
@NullMarked
package io.concord.cache.local.sending;

import org.jspecify.annotations.NullMarked;
