package io.concord.spi;

import java.net.URI;
import java.util.Optional;

/** The stores that run in this JVM. The client finds the implementation with {@link java.util.ServiceLoader}. */
public interface EmbeddedStores {
    /** The beginning of the address of a store in memory. Its name follows. */
    String MEMORY = "concord:mem:";

    /** The beginning of the address of a store on disk. Its directory follows. */
    String FILE = "concord:file:";

    /**
     * Links a new client to a store, and starts the store if it does not run.
     *
     * @throws IllegalArgumentException if the address is invalid
     * @throws IllegalStateException if the store cannot start
     */
    EmbeddedLink link(String address);

    /** Returns a link that shares the time and the resets of the store with this HTTP endpoint; empty if it is not in this JVM. */
    default Optional<EmbeddedLink> linkAt(URI endpoint) {
        return Optional.empty();
    }

    /** Returns the address of the store of the test that runs on this thread; empty if there is none. */
    Optional<String> addressOfTest();
}
