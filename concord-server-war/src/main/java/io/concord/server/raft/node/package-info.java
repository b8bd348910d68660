/**
 * One member of the cluster: its life cycle, its store and disk, its watches, and its view of the others. Nearly every
 * class needs several others, so they share a package, and only {@link io.concord.server.raft.node.RaftNode} is public.
 */
@NullMarked
package io.concord.server.raft.node;

import org.jspecify.annotations.NullMarked;
