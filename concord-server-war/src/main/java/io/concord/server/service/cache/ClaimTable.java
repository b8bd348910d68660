package io.concord.server.service.cache;

import io.concord.core.model.EntryName;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.WriterClaims;
import io.concord.core.state.KeyspaceView;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The loads and {@linkplain WriterClaims writers} under way, in the memory of the leader. Thread-safe. */
public final class ClaimTable {
    /** Beyond this number, loads go on without a claim. Writers have twice the limit, so loads cannot crowd them out. */
    private static final int CLAIMS_MAX = 10_000;

    /** The time that writers have to renew their claims with a new leader. */
    private static final long RENEWAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Held(long loader, long stamp, long untilNanos) {}

    private final Map<EntryName, Held> claims = new ConcurrentHashMap<>();
    private final Supplier<KeyspaceView> view;
    private final LongSupplier nanoTime;
    private long onlyRenewalsUntilNanos;

    public ClaimTable(Supplier<KeyspaceView> view, LongSupplier nanoTime) {
        this.view = view;
        this.nanoTime = nanoTime;
        this.onlyRenewalsUntilNanos = nanoTime.getAsLong();
    }

    /** Notes that another member leads, whose claims this table lacks. */
    public synchronized void awaitRenewals() {
        onlyRenewalsUntilNanos = nanoTime.getAsLong() + RENEWAL_NANOS;
    }

    /** Returns whether the client should load. If not, it reads the entry again later. */
    public synchronized boolean decide(BatchOperation.Claim claim) {
        var at = claim.at();
        // Read before the view: a write changes the view first, and ends the claim afterwards.
        var held = claims.get(at);
        var state = view.get();
        long now = nanoTime.getAsLong();
        boolean isOwn = held != null && held.loader() == claim.loader();
        boolean isWriter = WriterClaims.contains(claim);
        if (isWriter && claim.millis() == WriterClaims.MILLIS && onlyRenewalsUntilNanos - now > 0) {
            return false;
        }
        if (state.get(at).isPresent()
                || (held != null
                        && !isOwn
                        && held.untilNanos() - now > 0
                        && (isWriter || state.isValidSince(held.stamp(), at)))) {
            return false;
        }
        if (claim.millis() == 0) {
            claims.remove(at);
        } else if (held != null || claims.size() < (isWriter ? 2 * CLAIMS_MAX : CLAIMS_MAX)) {
            claims.put(
                    at,
                    new Held(
                            claim.loader(),
                            held != null && isOwn ? held.stamp() : state.stamp(),
                            now + TimeUnit.MILLISECONDS.toNanos(claim.millis())));
        }
        return true;
    }

    public boolean isEmpty() {
        return claims.isEmpty();
    }

    public void written(EntryName at) {
        claims.remove(at);
    }

    public void dropExpired() {
        long now = nanoTime.getAsLong();
        claims.values().removeIf(held -> held.untilNanos() - now <= 0);
    }
}
