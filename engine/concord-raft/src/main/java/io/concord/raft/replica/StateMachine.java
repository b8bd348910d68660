package io.concord.raft.replica;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** The application that executes the log. Called by one thread; an exception stops the member for good. */
public interface StateMachine {
    /**
     * Applies the next command and returns the answer for the caller that proposed it. Every member applies the command, but only
     * one has the caller, so the answer should cost nothing until it is used. Deterministic, and never throws for bad input.
     *
     * @param timeMillis the cluster's time of the command: milliseconds since roughly the founding of the cluster. It never
     *     decreases, and between two commands it never advances by more than the real time, except for a fraction of a
     *     millisecond
     */
    Object apply(long index, long timeMillis, byte[] command);

    /** Advances the time to that of an entry that is not a command, see {@link #apply}. */
    void pass(long timeMillis);

    /**
     * Returns the present state, frozen at no cost. Another thread may write it while this one applies more commands.
     *
     * @param formatLevel format level of the cluster at this point in the log, so that all members write the same
     */
    Frozen freeze(int formatLevel);

    /**
     * Replaces the state by one that {@link Frozen#writeTo} has written.
     *
     * @throws IOException if the stream cannot be read
     */
    void restore(InputStream in) throws IOException;

    /** A state that no longer changes. */
    interface Frozen {
        void writeTo(OutputStream out) throws IOException;

        /** Returns a digest that is equal for equal states. Reads the whole state. */
        byte[] digest();
    }
}
