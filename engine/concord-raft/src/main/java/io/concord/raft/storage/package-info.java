/**
 * A member's data on disk: the log in segments, term and vote, snapshots, and the identity of the member. All files have
 * checksums and are synced before anything in them is acknowledged. After the first disk error, every call fails.
 */
@NullMarked
package io.concord.raft.storage;

import org.jspecify.annotations.NullMarked;
