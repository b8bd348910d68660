package io.concord.transport;

import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Looks up host names before the JDK's HTTP client does, and remembers their addresses for outages of DNS. The HTTP client would
 * hold a thread for each request while DNS is silent. Here only one thread waits for each name.
 */
final class HostNames {
    /** How long a request waits for DNS if there is an address to fall back on. */
    static final Duration PATIENCE = Duration.ofMillis(250);

    /** Interval in which all names are looked up, so that the addresses of idle endpoints are recent, too. */
    static final Duration REFRESH = Duration.ofMinutes(1);

    /** Age limit of an address. The address of a name that was deleted may be given to another machine. */
    static final Duration AGE_MAX = Duration.ofMinutes(15);

    private static final System.Logger LOG = System.getLogger(HostNames.class.getName());
    private static final Pattern ADDRESS = Pattern.compile("\\[.*]|[0-9.]+");

    /** DNS, which tests replace. */
    interface Resolver {
        InetAddress resolve(String host) throws UnknownHostException;
    }

    private final Map<String, Name> names;
    private final Resolver resolver;
    private final TransportEnvironment environment;
    private final AtomicBoolean isUsed = new AtomicBoolean();

    HostNames(Collection<String> hosts, Resolver resolver, TransportEnvironment environment) {
        this.names = hosts.stream()
                .distinct()
                .filter(host -> !ADDRESS.matcher(host).matches())
                .collect(Collectors.toUnmodifiableMap(host -> host, Name::new));
        this.resolver = resolver;
        this.environment = environment;
    }

    /**
     * Returns a future of the caller's own, which completes when the JVM knows the address, or {@link #fallback} has one. Fails
     * with an {@link UnresolvedAddressException}, like a request.
     */
    CompletableFuture<Void> lookUp(String host) {
        var name = names.get(host);
        if (name == null) {
            return CompletableFuture.completedFuture(null);
        }
        var lookup = name.lookUp();
        if (isUsed.compareAndSet(false, true)) {
            refresh();
        }
        return name.fallback().isPresent() ? CompletableFuture.completedFuture(null) : lookup.copy();
    }

    /** Returns the last address of a host while DNS fails for it; empty while DNS works. */
    Optional<InetAddress> fallback(String host) {
        return Optional.ofNullable(names.get(host)).flatMap(Name::fallback);
    }

    private void refresh() {
        names.values().forEach(Name::lookUp);
        environment.timer().after(REFRESH.toNanos(), this::refresh);
    }

    /** A host name and what DNS last said about it. */
    private final class Name {
        private final String host;

        // Guarded by this.
        private @Nullable CompletableFuture<Void> underWay;
        private @Nullable InetAddress address;
        private long foundNanos;
        private boolean isFailing;

        Name(String host) {
            this.host = host;
        }

        /** Returns the lookup that is under way, or starts one. */
        CompletableFuture<Void> lookUp() {
            var lookup = new CompletableFuture<Void>();
            synchronized (this) {
                if (underWay != null) {
                    return underWay;
                }
                underWay = lookup;
            }
            environment.callbacks().execute(() -> resolve(lookup));
            return lookup;
        }

        synchronized Optional<InetAddress> fallback() {
            var isRecent = environment.nanoTime().getAsLong() - foundNanos < AGE_MAX.toNanos();
            return Optional.ofNullable(isFailing && isRecent ? address : null);
        }

        private void resolve(CompletableFuture<Void> lookup) {
            var alarm = environment
                    .timer()
                    .after(PATIENCE.toNanos(), () -> environment.callbacks().execute(() -> late(lookup)));
            InetAddress found = null;
            try {
                found = resolver.resolve(host);
            } catch (UnknownHostException e) {
                LOG.log(Level.DEBUG, "DNS has no address for " + host, e);
            } finally {
                alarm.run();
                ended(found);
                if (found != null || fallback().isPresent()) {
                    lookup.complete(null);
                } else {
                    lookup.completeExceptionally(new UnresolvedAddressException());
                }
            }
        }

        /** Lets the requests go on without the lookup, if they can. */
        private void late(CompletableFuture<Void> lookup) {
            synchronized (this) {
                if (underWay != lookup) {
                    return;
                }
                failed();
            }
            if (fallback().isPresent()) {
                lookup.complete(null);
            }
        }

        private synchronized void ended(@Nullable InetAddress found) {
            underWay = null;
            if (found == null) {
                failed();
            } else {
                address = found;
                foundNanos = environment.nanoTime().getAsLong();
                isFailing = false;
            }
        }

        private void failed() {
            var wasFailing = isFailing;
            isFailing = true;
            if (!wasFailing) {
                fallback()
                        .ifPresent(last -> LOG.log(
                                Level.INFO,
                                "DNS is slow or fails for " + host + "; requests use its last address, "
                                        + last.getHostAddress() + ", for up to " + AGE_MAX.toMinutes() + " minutes"));
            }
        }
    }
}
