package io.concord.raft.replica;

import io.concord.raft.consensus.Envelope;

/** The functions that a replica needs from the process that runs it. */
public interface Host {
    /** Sends a message without waiting. The message may be lost, duplicated or reordered. {@link Replica#keepAlive} calls this on another thread. */
    void send(Envelope envelope);

    /** Runs a long job on another thread. */
    void inBackground(Runnable job);

    /** Waits for the jobs of {@link #inBackground}, so that their memory is free. Returns earlier if the member stops. */
    default void awaitBackground() {}

    /** Runs a short job on the replica's thread, after its present step. */
    void onReplicaThread(Runnable job);

    /** Writes a line to the operator's log. */
    void notice(String text);

    /** Writes a warning to the operator's log: the operator must act. */
    void warn(String text);

    /** Receives the digest of this member's state after the entry at an index. */
    void digest(long index, byte[] digest);

    /** Called when a snapshot of this member's state up to an index is on disk. */
    void snapshotCreated(long index);

    /** Called when a leader's snapshot has replaced the state. */
    void snapshotInstalled(long index, String from);

    /** Stops this member, which must acknowledge nothing more. */
    void fail(String what, Throwable cause);
}
