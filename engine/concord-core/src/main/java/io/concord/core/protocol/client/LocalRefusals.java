package io.concord.core.protocol.client;

import java.net.URI;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * The endpoints that refused a request which another one may serve, see {@link ErrorAnswer#isLocal}. The request fails when most
 * endpoints have refused it: one node with a wrong clock is not enough, but a wrong token does not have to wait for the timeout.
 * Not thread-safe.
 */
public final class LocalRefusals {
    private final Set<URI> refusing = new HashSet<>();

    /** Records a refusal. Returns false if this endpoint has refused the request before. */
    public boolean add(URI endpoint) {
        return refusing.add(endpoint);
    }

    public boolean contains(URI endpoint) {
        return refusing.contains(endpoint);
    }

    /** Returns whether more than half of the endpoints have refused the request. Call it when each of them was asked. */
    public boolean areFinal(Collection<URI> endpoints) {
        return 2 * refusing.size() > Set.copyOf(endpoints).size();
    }
}
