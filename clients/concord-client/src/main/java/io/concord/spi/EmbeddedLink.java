package io.concord.spi;

import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** The way of one client to a store in its JVM. The client speaks HTTP with the store, as with a cluster. */
public interface EmbeddedLink extends AutoCloseable {
    /** A client, as the store knows it. */
    interface Client extends AutoCloseable {
        /**
         * Finds out now which leases and locks the client has lost, instead of with the next renewal. The store calls this after
         * a test has moved the time or removed a lock.
         *
         * @param mayAsk false if the store would not answer, so that only the clock can tell
         * @return completes when the client has told the application of all losses
         */
        default CompletableFuture<?> checkLeases(boolean mayAsk) {
            return CompletableFuture.completedFuture(null);
        }

        /** Drops the loans of coherent near caches, and borrows nothing until the result is run. The store's time may jump meanwhile. */
        default Runnable suspendLoans() {
            return () -> {};
        }

        /** Drops local values and all knowledge of shared ones, because a test has reset the store. */
        default void dropLocalValues() {}

        /** Takes a test, which does not block, of whether the store answers. A cold JVM or a debugger then causes no miss in a test. */
        default void followAvailability(BooleanSupplier answers) {}

        @Override
        void close();
    }

    URI endpoint();

    String token();

    /** Returns {@link System#nanoTime} plus the time by which tests have advanced the store. */
    long nanoTime();

    /** Names the client that uses this link. The store closes it when it is closed itself. */
    void attach(Client client);

    /** Ends the link. Idempotent. */
    @Override
    void close();
}
