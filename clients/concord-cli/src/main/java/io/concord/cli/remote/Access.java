package io.concord.cli.remote;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.InputFile;
import io.concord.transport.http.Tls;
import java.io.EOFException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The address of a cluster, and what is needed to use it.
 *
 * @param endpoints tried in this order; each {@code http://host:port} or {@code https://host:port}
 * @param token sent as bearer token; empty if authentication is off
 * @param authorities PEM file with the certificates to trust; empty for those of the JDK
 * @param timeout maximum time that a command waits for the cluster, including all attempts
 */
public record Access(List<URI> endpoints, Optional<String> token, Optional<Path> authorities, Duration timeout) {
    static final String CERTIFICATES = "the certificates to trust";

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

    /**
     * Returns a TLS context that trusts only the authorities; empty if there are none.
     *
     * @throws CommandFailure if their file cannot be used
     */
    Optional<SSLContext> tls() {
        return authorities.map(file -> trusting(file, InputFile.of(file)));
    }

    /** @param origin the file as the user named it */
    static SSLContext trusting(Path file, InputFile origin) {
        try {
            // Tls reads without a limit.
            InputFile.of(file).bytes(AccessFiles.CERTIFICATES_BYTES_MAX, AccessFiles.CERTIFICATES_LIMIT);
            return Tls.trusting(file);
        } catch (EOFException e) {
            throw CommandFailure.local("there is no certificate in " + origin.name(), e);
        } catch (IOException | GeneralSecurityException e) {
            throw origin.unreadable(CERTIFICATES, e);
        }
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "Access" + endpoints;
    }
}
