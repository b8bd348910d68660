package io.concord.client.internal.call;

import io.concord.client.Lease;
import io.concord.client.Ttl;
import io.concord.core.model.Expiry;
import io.concord.core.protocol.QueryParameters;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The content of a {@link Ttl}, for batches and for HTTP.
 *
 * @param parameter the name of the HTTP parameter that asks for this time to live
 * @param argument the value of that parameter: a text, a duration or the id of a lease; empty for the default
 * @param lease null unless the application has given one
 */
public record TimeToLive(
        Expiry expiry,
        String parameter,
        Object argument,
        @Nullable Lease lease) {
    /** The default of the namespace. */
    public static final TimeToLive DEFAULT = new TimeToLive(Expiry.byDefault(), QueryParameters.TTL, "", null);

    public static TimeToLive after(Duration duration) {
        return new TimeToLive(Expiry.after(duration.toMillis()), QueryParameters.TTL, duration, null);
    }

    public static TimeToLive withLease(long id, @Nullable Lease lease) {
        return new TimeToLive(Expiry.withLease(id), QueryParameters.LEASE, id, lease);
    }
}
