package io.concord.transport;

import io.concord.settings.ClientSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Tells the JDK's HTTP client where to connect: to the configured proxy, otherwise directly. The JVM's default selector would
 * send the cluster's traffic, and the token, to the web proxy.
 *
 * <p>While DNS fails, connections go to the last address of the host. The HTTP client takes an address only as that of a proxy.
 * An address in the URI would change the {@code Host} header and the name that TLS verifies.
 */
final class Routing extends ProxySelector implements AutoCloseable {
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    private final List<URI> endpoints;
    private final Optional<InetSocketAddress> proxy;
    private final HostNames names;
    private final Tunnel tunnel;

    /** @param threads starts a new thread for each task */
    Routing(ClientSettings settings, HostNames.Resolver resolver, TransportEnvironment environment, Executor threads) {
        this.endpoints = settings.address().endpoints();
        this.proxy = settings.proxy();
        this.names = new HostNames(endpoints.stream().map(this::firstHost).toList(), resolver, environment);
        this.tunnel = new Tunnel(this::destination, settings.transport().connectTimeout(), threads);
    }

    /** Completes when the address that a request goes to is known. Fails like {@link HostNames#lookUp}. */
    CompletableFuture<Void> lookUp(URI uri) {
        return names.lookUp(firstHost(uri));
    }

    boolean hasProxy() {
        return proxy.isPresent();
    }

    /** Returns where a socket for this endpoint must connect: to the proxy if there is one. May wait for DNS. */
    InetSocketAddress firstHop(URI endpoint) {
        var host = firstHost(endpoint);
        int port = proxy.map(InetSocketAddress::getPort).orElse(port(endpoint));
        return names.fallback(host)
                .map(address -> new InetSocketAddress(address, port))
                .orElseGet(() -> new InetSocketAddress(host, port));
    }

    @Override
    public List<Proxy> select(URI uri) {
        var via = names.fallback(firstHost(uri))
                .flatMap(address -> detour(uri, address))
                .or(() -> proxy);
        return List.of(via.map(address -> new Proxy(Proxy.Type.HTTP, address)).orElse(Proxy.NO_PROXY));
    }

    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException failure) {
        // The request fails with the same exception.
    }

    @Override
    public void close() {
        tunnel.close();
    }

    /**
     * Returns the proxy that leads to this address. Every server accepts a plain request in the form for proxies (RFC 9112
     * §3.2.2). For TLS, the HTTP client asks for a tunnel, which a server refuses.
     */
    private Optional<InetSocketAddress> detour(URI uri, InetAddress address) {
        if (proxy.isPresent()) {
            return Optional.of(new InetSocketAddress(address, proxy.get().getPort()));
        }
        return isSecure(uri) ? tunnel.entrance() : Optional.of(new InetSocketAddress(address, port(uri)));
    }

    /** Returns the last address of the endpoint with this {@code host:port}; empty for any other, and while DNS works. */
    private Optional<InetSocketAddress> destination(String authority) {
        return endpoints.stream()
                .filter(endpoint -> authority.equals(hostAndPort(endpoint)))
                .findFirst()
                .flatMap(endpoint -> names.fallback(endpoint.getHost())
                        .map(address -> new InetSocketAddress(address, port(endpoint))));
    }

    private String firstHost(URI uri) {
        return proxy.map(InetSocketAddress::getHostString).orElse(uri.getHost());
    }

    static String hostAndPort(URI uri) {
        return uri.getHost() + ":" + port(uri);
    }

    static int port(URI uri) {
        if (uri.getPort() >= 0) {
            return uri.getPort();
        }
        return isSecure(uri) ? HTTPS_PORT : HTTP_PORT;
    }

    static boolean isSecure(URI uri) {
        return uri.getScheme().equals("https");
    }
}
