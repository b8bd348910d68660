package io.concord.client;

/**
 * The work of a leader. Each term has one call of {@link #start} and then one of {@link #stop}, on a thread of the candidate. A
 * client starts no term of an election before its last one has stopped.
 */
public interface LeaderListener {
    /**
     * Starts the work. It may return at once, or do the work until its thread is interrupted, which ends the term. An exception
     * ends the term, too.
     *
     * @param leadership has the fence for writes; closing it ends the term
     */
    void start(HeldLock leadership);

    /**
     * Stops the work, however the term has ended. If this client has ended it, the next leader starts only after this method has
     * returned. If the cluster does not answer, another instance can start after a third of the time to live: 10 seconds by default.
     */
    void stop();
}
