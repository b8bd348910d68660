/**
 * Sends writes and linearizable reads through the {@code Settable} of JGroups-raft, and keeps the clocks that they need. A class
 * or method is public only if {@code node} creates or calls it.
 */
@NullMarked
package io.concord.server.raft.requests;

import org.jspecify.annotations.NullMarked;
