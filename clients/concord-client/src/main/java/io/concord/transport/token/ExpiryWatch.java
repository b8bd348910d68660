package io.concord.transport.token;

import io.concord.core.protocol.client.Json;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Knows when the token in use expires, and warns in time if the client cannot renew it itself. Thread-safe. */
public final class ExpiryWatch implements TokenSource {
    private static final System.Logger LOG = System.getLogger(ExpiryWatch.class.getName());
    private static final long WARNING_MILLIS_MAX = Duration.ofDays(7).toMillis();
    private static final long REPEAT_MILLIS_MIN = Duration.ofMinutes(10).toMillis();
    private static final long NEVER = Long.MAX_VALUE;

    private record Known(String token, long expiryMillis, long warningMillis) {}

    private final TokenSource source;
    private final boolean warns;
    private final InstantSource clock;
    private volatile @Nullable Known known;

    /** A source that asks for its tokens gets the next one by itself, and needs no warning. */
    public ExpiryWatch(TokenSource source, InstantSource clock) {
        this.source = source;
        this.warns = !(source instanceof RenewedToken || source instanceof SuppliedToken);
        this.clock = clock;
    }

    @Override
    public CompletableFuture<Optional<String>> current() {
        var token = source.current();
        if (!token.isDone()) {
            token.thenAccept(present -> present.ifPresent(this::examine));
        } else if (!token.isCompletedExceptionally()) {
            token.join().ifPresent(this::examine);
        }
        return token;
    }

    private void examine(String token) {
        var before = known;
        if (before == null || !before.token().equals(token) || clock.millis() >= before.warningMillis()) {
            update(token);
        }
    }

    /** Warns in the last tenth of the token's life, and again whenever half of the rest has passed. */
    private synchronized void update(String token) {
        long now = clock.millis();
        var present = known == null || !known.token().equals(token) ? read(token, now) : known;
        long left = present.expiryMillis() - now;
        if (now >= present.warningMillis()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The token for Concord " + (left > 0 ? "expires" : "has expired") + " at "
                            + Instant.ofEpochMilli(present.expiryMillis())
                            + ". Create a new one. With concord.client.token-file, the client takes it without a restart");
            present = new Known(
                    token, present.expiryMillis(), left > 0 ? now + Math.max(left / 2, REPEAT_MILLIS_MIN) : NEVER);
        }
        known = present;
    }

    private Known read(String token, long nowMillis) {
        try {
            var claims = Json.parse(
                    new String(Base64.getUrlDecoder().decode(token.split("\\.", -1)[1]), StandardCharsets.UTF_8));
            long expiry = Math.multiplyExact(claims.get("exp").number(), 1_000);
            long issued = claims.find("iat").map(time -> time.number() * 1_000).orElse(nowMillis);
            return new Known(
                    token, expiry, warns ? expiry - Math.min((expiry - issued) / 10, WARNING_MILLIS_MAX) : NEVER);
        } catch (RuntimeException isNoJwt) {
            return new Known(token, NEVER, NEVER);
        }
    }

    /** Returns the time until the last used token expires, which is negative afterwards; empty if it tells none. */
    public Optional<Duration> timeLeft() {
        return Optional.ofNullable(known)
                .filter(last -> last.expiryMillis() != NEVER)
                .map(last -> Duration.ofMillis(last.expiryMillis() - clock.millis()));
    }

    @Override
    public boolean renew(Optional<String> rejected) {
        return source.renew(rejected);
    }

    @Override
    public void setSuspended(boolean suspended) {
        source.setSuspended(suspended);
    }

    @Override
    public void close() {
        source.close();
    }
}
