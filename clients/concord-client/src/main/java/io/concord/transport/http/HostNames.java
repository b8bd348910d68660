package io.concord.transport.http;

import io.concord.transport.runtime.TransportEnvironment;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Looks up the host that a new connection goes to: the configured proxy, otherwise the endpoint. The JDK's HTTP client would hold a
 * thread for each request while DNS is silent. Here only one thread waits for each name. No address is stored, so a request reaches
 * only an address that the JVM's resolver gives.
 */
public final class HostNames {
    /** Time after which a lookup counts as failed, although requests still wait for it. */
    static final Duration PATIENCE = Duration.ofMillis(250);

    private static final System.Logger LOG = System.getLogger(HostNames.class.getName());
    private static final Pattern ADDRESS = Pattern.compile("\\[.*]|[0-9.]+");

    /** DNS, which tests replace. */
    public interface Resolver {
        InetAddress resolve(String host) throws UnknownHostException;
    }

    /** @param inTime completes within {@link #PATIENCE}, with whether DNS has given an address by then */
    private record Lookup(CompletableFuture<Void> found, CompletableFuture<Boolean> inTime) {}

    private final Optional<InetSocketAddress> proxy;
    private final Resolver resolver;
    private final TransportEnvironment environment;
    private final Map<String, Lookup> underWay = new ConcurrentHashMap<>();
    private final Set<String> failing = ConcurrentHashMap.newKeySet();

    public HostNames(Optional<InetSocketAddress> proxy, Resolver resolver, TransportEnvironment environment) {
        this.proxy = proxy;
        this.resolver = resolver;
        this.environment = environment;
    }

    /** Returns the configured proxy or none. The JVM's default would send the cluster's traffic, and the token, to the web proxy. */
    public ProxySelector proxies() {
        return ProxySelector.of(proxy.orElse(null));
    }

    /**
     * Returns a new future, which completes when the JVM knows the address. Fails with an {@link UnresolvedAddressException},
     * like a request.
     */
    public CompletableFuture<Void> lookUp(URI endpoint) {
        return lookup(firstHost(endpoint)).found().copy();
    }

    /** Completes with whether DNS gives an address within {@link #PATIENCE}, so that a new connection can open. */
    public CompletableFuture<Boolean> resolves(URI endpoint) {
        return lookup(firstHost(endpoint)).inTime().copy();
    }

    /** Returns whether the last lookup has failed or is late. */
    public boolean isFailing(URI endpoint) {
        return failing.contains(firstHost(endpoint));
    }

    /** Returns whether DNS decides which machine gets the requests for this endpoint. */
    public boolean dependsOnDns(URI endpoint) {
        return !isAddress(endpoint.getHost()) || !isAddress(firstHost(endpoint));
    }

    private Lookup lookup(String host) {
        if (isAddress(host)) {
            return new Lookup(CompletableFuture.completedFuture(null), CompletableFuture.completedFuture(true));
        }
        var lookup = new Lookup(new CompletableFuture<>(), new CompletableFuture<>());
        var earlier = underWay.putIfAbsent(host, lookup);
        if (earlier != null) {
            return earlier;
        }
        environment.callbacks().execute(() -> resolve(host, lookup));
        return lookup;
    }

    private void resolve(String host, Lookup lookup) {
        var alarm = environment
                .timer()
                .after(PATIENCE.toNanos(), () -> environment.callbacks().execute(() -> late(host, lookup)));
        var isFound = false;
        try {
            resolver.resolve(host);
            isFound = true;
        } catch (UnknownHostException e) {
            LOG.log(Level.DEBUG, "DNS has no address for " + host, e);
        } finally {
            alarm.run();
            ended(host, isFound);
            lookup.inTime().complete(isFound);
            if (isFound) {
                lookup.found().complete(null);
            } else {
                lookup.found().completeExceptionally(new UnresolvedAddressException());
            }
        }
    }

    private void late(String host, Lookup lookup) {
        synchronized (this) {
            if (!underWay.containsValue(lookup)) {
                return;
            }
            failing.add(host);
        }
        lookup.inTime().complete(false);
    }

    private synchronized void ended(String host, boolean isFound) {
        underWay.remove(host);
        if (isFound) {
            failing.remove(host);
        } else {
            failing.add(host);
        }
    }

    private String firstHost(URI endpoint) {
        return proxy.map(InetSocketAddress::getHostString).orElse(endpoint.getHost());
    }

    private static boolean isAddress(String host) {
        return ADDRESS.matcher(host).matches();
    }
}
