package io.concord.client;

import io.concord.core.model.Expiry;
import io.concord.core.protocol.QueryParameters;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** When an entry expires. Time is that of the cluster, so no wall clock makes an entry expire early. */
public final class Ttl implements PutOption {
    /** The default of the namespace. */
    static final Ttl DEFAULT = new Ttl(Expiry.byDefault(), QueryParameters.TTL, "", null);

    private static final Ttl NEVER = new Ttl(Expiry.never(), QueryParameters.TTL, "never", null);
    private static final Ttl KEEP = new Ttl(Expiry.kept(), QueryParameters.TTL, "keep", null);

    private final Expiry expiry;
    private final String parameter;
    private final Object argument;
    private final @Nullable Lease lease;

    private Ttl(Expiry expiry, String parameter, Object argument, @Nullable Lease lease) {
        this.expiry = expiry;
        this.parameter = parameter;
        this.argument = argument;
        this.lease = lease;
    }

    /** Lets the entry expire after this time, which begins with the write. */
    public static Ttl of(Duration duration) {
        return new Ttl(Expiry.after(duration.toMillis()), QueryParameters.TTL, duration, null);
    }

    /** Lets the entry expire with a lease. */
    public static Ttl of(Lease lease) {
        return new Ttl(Expiry.withLease(lease.id()), QueryParameters.LEASE, lease.id(), lease);
    }

    static Ttl ofLease(long id) {
        return new Ttl(Expiry.withLease(id), QueryParameters.LEASE, id, null);
    }

    /** Lets the entry stay until it is deleted. */
    public static Ttl never() {
        return NEVER;
    }

    /** Keeps the time to live that the entry has. A new entry gets the default of its namespace. */
    public static Ttl keep() {
        return KEEP;
    }

    Expiry expiry() {
        return expiry;
    }

    /** Returns the name of the parameter that asks for this time to live over HTTP. */
    String parameter() {
        return parameter;
    }

    /** Returns the value of {@link #parameter}: a text, a duration or the id of a lease. Empty for the default. */
    Object argument() {
        return argument;
    }

    /** Returns the lease; null if there is none. */
    @Nullable Lease lease() {
        return lease;
    }

    @Override
    public String toString() {
        return parameter + "=" + argument;
    }
}
