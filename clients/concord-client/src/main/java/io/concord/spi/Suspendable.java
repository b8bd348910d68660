package io.concord.spi;

import java.util.stream.Stream;

/** An owner of connections, which a framework can close for a while, for example for a checkpoint of the JVM. */
public interface Suspendable {
    /**
     * Closes all sockets, and opens none until the result is run. Operations meanwhile behave as in an outage.
     *
     * @return lets the connections open again; it does nothing if they were already suspended or closed
     */
    Runnable suspend();

    /** Suspends the objects that are {@code Suspendable}, in their order. */
    static Runnable all(Stream<?> objects) {
        var resumptions = objects.filter(Suspendable.class::isInstance)
                .map(each -> ((Suspendable) each).suspend())
                .toList();
        return () -> resumptions.forEach(Runnable::run);
    }
}
