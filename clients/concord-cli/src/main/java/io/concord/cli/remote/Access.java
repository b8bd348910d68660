package io.concord.cli.remote;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The address of a cluster, and what is needed to use it.
 *
 * @param endpoints tried in this order; each {@code http://host:port} or {@code https://host:port}
 * @param token sent as bearer token; empty if authentication is off
 * @param authorities PEM file with the certificates to trust; empty for those of the JDK
 * @param timeout maximum time that a command waits for the cluster, including all attempts
 */
public record Access(List<URI> endpoints, Optional<String> token, Optional<Path> authorities, Duration timeout) {
    public Access {
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("no endpoint");
        }
    }

    /** Returns a copy with another timeout. */
    public Access within(Duration newTimeout) {
        return new Access(endpoints, token, authorities, newTimeout);
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "Access" + endpoints;
    }
}
