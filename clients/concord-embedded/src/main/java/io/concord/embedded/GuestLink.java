package io.concord.embedded;

import io.concord.spi.EmbeddedLink;
import java.net.URI;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Gives the time of a store to a client that reaches it at the endpoint of another link. */
final class GuestLink implements EmbeddedLink {
    private final Store.Link host;
    private final Set<Client> guests;
    private volatile @Nullable Client client;

    GuestLink(Store.Link host, Set<Client> guests) {
        this.host = host;
        this.guests = guests;
    }

    @Override
    public URI endpoint() {
        return host.endpoint();
    }

    @Override
    public String token() {
        throw new UnsupportedOperationException("a guest has a token of its own");
    }

    @Override
    public long nanoTime() {
        return host.nanoTime();
    }

    @Override
    public void attach(Client attached) {
        client = attached;
        guests.add(attached);
        attached.followAvailability(host::answers);
    }

    @Override
    public void close() {
        var attached = client;
        if (attached != null) {
            guests.remove(attached);
        }
    }
}
