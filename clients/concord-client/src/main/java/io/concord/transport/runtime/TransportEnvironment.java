package io.concord.transport.runtime;

import java.util.concurrent.Executor;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Clock, timer, random numbers and threads, which tests replace, and the exceptions, which differ between clients.
 *
 * @param nanoTime a clock that never goes back
 * @param timer runs tasks later
 * @param random returns numbers between 0 and 1
 * @param worker runs short tasks that never block
 * @param callbacks completes stages, and so runs the code that depends on them
 * @param exceptions makes the exception of a failure
 */
public record TransportEnvironment(
        LongSupplier nanoTime,
        Timer timer,
        DoubleSupplier random,
        Executor worker,
        Executor callbacks,
        Function<Failure, ? extends RuntimeException> exceptions) {
    /** Returns the time of {@link #nanoTime}, in nanoseconds. */
    public long now() {
        return nanoTime.getAsLong();
    }
}
