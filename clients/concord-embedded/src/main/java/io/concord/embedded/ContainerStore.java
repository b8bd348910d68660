package io.concord.embedded;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Internal: the store of the container image's command {@code dev}. It serves plain HTTP on all addresses, because a published port
 * does not reach the loopback interface of a container. Applications use {@link EmbeddedConcord}.
 */
public final class ContainerStore implements AutoCloseable {
    private final Store.Link link;

    /**
     * Starts the store. Its port opens only when it serves requests.
     *
     * @param token makes a caller an administrator
     * @throws IllegalArgumentException if a setting is invalid
     * @throws IllegalStateException if the directory or the port cannot be used
     */
    public ContainerStore(Path directory, Map<String, String> settings, String token) {
        link = Store.link(StoreAddress.onDisk(directory), new StoreSettings(settings, Optional.of(token)));
    }

    @Override
    public void close() {
        link.close();
    }
}
