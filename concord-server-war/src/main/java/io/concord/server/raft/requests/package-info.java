/**
 * The way of writes and linearizable reads through the cluster, and the clocks that decide about them. It uses the {@code Settable} of
 * JGroups-raft, and no channel. A member
 * is public only if {@code node} creates or drives it.
 */
@NullMarked
package io.concord.server.raft.requests;

import org.jspecify.annotations.NullMarked;
