package io.concord.server.service.rate;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.TimeMeter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The accounts of all identities that recently sent requests, at most 10,000. Accounts that are full again are forgotten. If all
 * are in use, further identities share one account.
 */
public final class RateLimits {
    static final int ACCOUNTS_MAX = 10_000;
    private static final long SWEEP_NANOS = 1_000_000_000;
    private static final long NANOS_EACH_SECOND = 1_000_000_000;

    private final RateSettings settings;
    private final Consumer<String> refusals;
    private final LongSupplier nanoTime;
    private final TimeMeter time;
    private final Map<Object, Account> accounts = new ConcurrentHashMap<>();
    private final Account shared;
    private final AtomicLong sweptNanos;

    /**
     * @param refusals receives the name of the limit that a refused request exceeded: {@code requests} or {@code bytes}
     * @param nanoTime a monotonic clock
     */
    public RateLimits(RateSettings settings, Consumer<String> refusals, LongSupplier nanoTime) {
        this.settings = settings;
        this.refusals = refusals;
        this.nanoTime = nanoTime;
        this.time = new NanoTime(nanoTime);
        this.shared = isOff() ? Account.UNLIMITED : opened();
        this.sweptNanos = new AtomicLong(nanoTime.getAsLong() - SWEEP_NANOS);
    }

    /**
     * Admits a request and returns the account that pays for its further cost.
     *
     * @param identity key of the account: equal identities share one
     * @param reserve names a second account of the identity, with the same limits; called only if the first account is used up
     * @throws RateLimitedException if nothing is left; says when to retry
     */
    public Account admit(Object identity, Supplier<Optional<Object>> reserve) {
        if (isOff()) {
            return Account.UNLIMITED;
        }
        var account = account(identity);
        var refusal = take(account);
        if (refusal == null) {
            return account;
        }
        return reserve.get()
                .map(name -> account(List.of(identity, name)))
                .filter(second -> take(second) == null)
                .orElseThrow(refusal);
    }

    /** Subtracts a request. Returns its refusal if nothing is left. */
    private @Nullable Supplier<RateLimitedException> take(Account account) {
        long bytesNanos = account.nanosUntilBytes();
        if (bytesNanos > 0) {
            return () -> refused("bytes", settings.bytesPerSecond(), "concord.limits.bytes-per-second", bytesNanos);
        }
        long requestNanos = account.takeRequest();
        return requestNanos > 0
                ? () -> refused(
                        "requests", settings.requestsPerSecond(), "concord.limits.requests-per-second", requestNanos)
                : null;
    }

    int accountCount() {
        return accounts.size();
    }

    private boolean isOff() {
        return settings.requestsPerSecond() == 0 && settings.bytesPerSecond() == 0;
    }

    private RateLimitedException refused(String limit, long perSecond, String setting, long nanos) {
        refusals.accept(limit);
        long seconds = Math.max(1, (nanos + NANOS_EACH_SECOND - 1) / NANOS_EACH_SECOND);
        return new RateLimitedException(
                "your rate limit at this node is " + perSecond + " " + limit + " per second (" + setting
                        + "); retry in " + seconds + " s",
                seconds);
    }

    private Account account(Object identity) {
        var known = accounts.get(identity);
        if (known != null) {
            return known;
        }
        if (accounts.size() >= ACCOUNTS_MAX) {
            sweep();
            if (accounts.size() >= ACCOUNTS_MAX) {
                return shared;
            }
        }
        return accounts.computeIfAbsent(identity, unknown -> opened());
    }

    /** Forgets accounts that are full again; at most once a second, because this checks all of them. */
    private void sweep() {
        long now = nanoTime.getAsLong();
        long swept = sweptNanos.get();
        if (now - swept >= SWEEP_NANOS && sweptNanos.compareAndSet(swept, now)) {
            accounts.values()
                    .removeIf(account -> account.isFull(
                            settings.requestsPerSecond() * settings.burstSeconds(),
                            settings.bytesPerSecond() * settings.burstSeconds()));
        }
    }

    private Account opened() {
        return new Account(bucket(settings.requestsPerSecond()), bucket(settings.bytesPerSecond()));
    }

    private @Nullable Bucket bucket(long perSecond) {
        return perSecond == 0
                ? null
                : Bucket.builder()
                        .addLimit(limit -> limit.capacity(perSecond * settings.burstSeconds())
                                .refillGreedy(perSecond, Duration.ofSeconds(1)))
                        .withCustomTimePrecision(time)
                        .build();
    }

    /** A monotonic clock; the library uses the system's wall clock by default. */
    private record NanoTime(LongSupplier nanoTime) implements TimeMeter {
        @Override
        public long currentTimeNanos() {
            return nanoTime.getAsLong();
        }

        @Override
        public boolean isWallClockBased() {
            return false;
        }
    }
}
