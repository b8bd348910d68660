package io.concord.client;

/** An activity that continues until it is closed: a watch, an observer, a candidacy in an election, or a registered service. */
@FunctionalInterface
public interface Registration extends AutoCloseable {
    /**
     * Ends the activity, and waits for the cluster if it has to be informed. If the cluster does not answer in time, it learns of
     * the end from an expired time to live. Never throws. Idempotent.
     */
    @Override
    void close();
}
