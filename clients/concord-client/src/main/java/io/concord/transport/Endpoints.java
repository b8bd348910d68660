package io.concord.transport;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Chooses the endpoint for each request: the leader's if it is known, otherwise the one that served last. When that fails, it
 * chooses the next one that is not paused. All requests go to one endpoint, because large batches cost less. Guarded by the lock
 * of the {@link Dispatcher}.
 */
final class Endpoints {
    private final List<Endpoint> all;
    private final int inFlightMax;
    private int current;

    /** @param first index of the endpoint to begin with, which should differ between clients */
    Endpoints(List<URI> uris, int inFlightMax, int first, long nowNanos) {
        this.all = uris.stream().map(uri -> new Endpoint(uri, nowNanos)).toList();
        this.inFlightMax = inFlightMax;
        this.current = first;
    }

    List<Endpoint> all() {
        return all;
    }

    Endpoint current() {
        return all.get(current);
    }

    /** Chooses the leader's endpoint from now on, unless it is paused. It must be one of {@link #all}. */
    void prefer(Endpoint leader, long nowNanos) {
        if (leader.restsNanos(nowNanos) == 0) {
            current = all.indexOf(leader);
        }
    }

    /** Chooses the next endpoint from now on, without a pause for this one. */
    void leave(Endpoint endpoint) {
        if (current() == endpoint) {
            current = (current + 1) % all.size();
        }
    }

    /** Returns whether the endpoint can take another batch. */
    boolean hasRoom(Endpoint endpoint) {
        // Up to inFlightMax background requests do not count, so that reads do not wait for disks.
        return endpoint.inFlight() - Math.min(endpoint.inBackground(), inFlightMax) < inFlightMax;
    }

    /** Returns the endpoint for the next request, whatever it has in flight. Empty if all endpoints are paused. */
    Optional<Endpoint> usable(long nowNanos) {
        for (int i = 0; i < all.size(); i++) {
            int candidate = (current + i) % all.size();
            if (all.get(candidate).restsNanos(nowNanos) == 0) {
                current = candidate;
                return Optional.of(all.get(candidate));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the endpoint for the next attempt of a request that this one did not serve: another one if possible. Later requests
     * still go to the present endpoint.
     */
    Optional<Endpoint> after(Endpoint failed, long nowNanos) {
        int next = all.indexOf(failed) + 1;
        return IntStream.range(next, next + all.size())
                .mapToObj(i -> all.get(i % all.size()))
                .filter(endpoint -> endpoint.restsNanos(nowNanos) == 0)
                .findFirst();
    }

    /**
     * Returns the time until the first endpoint can be used again; 0 if one is not paused, even if it has too many requests in
     * flight.
     */
    long restNanos(long nowNanos) {
        return all.stream()
                .mapToLong(endpoint -> endpoint.restsNanos(nowNanos))
                .min()
                .orElse(0);
    }

    /** Describes the last failure of each endpoint since this time. */
    String failuresSince(long nanos) {
        return all.stream()
                .map(endpoint -> endpoint.uri() + ": " + failureOf(endpoint, nanos))
                .collect(Collectors.joining("; "));
    }

    private static String failureOf(Endpoint endpoint, long sinceNanos) {
        var failure = endpoint.failureSince(sinceNanos);
        if (failure != null) {
            return failure;
        }
        return endpoint.inFlight() > 0 ? "no answer yet" : "not tried";
    }
}
