package io.concord.server.service;

import io.concord.core.doctor.ExpiringToken;
import io.concord.core.doctor.Thresholds;
import io.concord.core.state.KeyspaceView;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Notes the tokens that clients use on this node in the last quarter of their life, and in their last 14 days at most. A client
 * that renews its token has replaced it by then. Thread-safe.
 */
public final class ExpiringTokens {
    static final int TOKENS_MAX = 100;

    /** A client counts as connected for so long after a request. */
    static final Duration CONNECTED = Duration.ofMinutes(5);

    /** Clients renew such tokens of an identity provider themselves, some only at the last moment. */
    private static final Duration SHORT_LIFE = Duration.ofDays(2);

    private static final long LEFT_MILLIS_MAX = Thresholds.TOKEN_LEFT_WARNING.toMillis();

    private record Use(Caller caller, long millis) {}

    private final Map<ExpiringToken, Use> uses = new ConcurrentHashMap<>();
    private final Supplier<KeyspaceView> view;
    private final Supplier<Stream<Caller>> watching;
    private final InstantSource clock;

    /** @param watching the callers with open watches, which are connected without sending requests */
    public ExpiringTokens(Supplier<KeyspaceView> view, Supplier<Stream<Caller>> watching, InstantSource clock) {
        this.view = view;
        this.watching = watching;
        this.clock = clock;
    }

    /** Notes a request. Writes no shared memory unless the token expires soon. */
    public void usedBy(Caller caller) {
        if (caller.token().isEmpty() || caller.expiresAt().isEmpty()) {
            return;
        }
        var token = caller.token().get();
        var end = caller.expiresAt().get();
        long lifeMillis = end.toEpochMilli() - token.issuedMillis();
        boolean needsOperator =
                caller.key().isPresent() || (token.issuedMillis() > 0 && lifeMillis > SHORT_LIFE.toMillis());
        if (needsOperator && end.toEpochMilli() - clock.millis() < Math.min(lifeMillis / 4, LEFT_MILLIS_MAX)) {
            var name = caller.name().isEmpty() ? caller.author().subject() : caller.name();
            note(new ExpiringToken(name, token.id(), end), caller);
        }
    }

    private void note(ExpiringToken token, Caller caller) {
        uses.put(token, new Use(caller.withAuditRecord(AuditRecord.NONE), clock.millis()));
        if (uses.size() > 2 * TOKENS_MAX) {
            forgetUnused();
            sorted().skip(TOKENS_MAX).forEach(uses::remove);
        }
    }

    /** Returns the tokens of connected clients, the earliest end first. */
    public List<ExpiringToken> inUse() {
        // A watch keeps its first token, also if the client has since got another one from its identity provider.
        watching.get().filter(caller -> caller.key().isPresent()).forEach(this::usedBy);
        forgetUnused();
        var now = view.get();
        uses.values().removeIf(use -> use.caller().isRevoked(now));
        return sorted().limit(TOKENS_MAX).toList();
    }

    private void forgetUnused() {
        long sinceMillis = clock.millis() - CONNECTED.toMillis();
        uses.values().removeIf(use -> use.millis() <= sinceMillis);
    }

    private Stream<ExpiringToken> sorted() {
        return uses.keySet().stream().sorted(Comparator.comparing(ExpiringToken::end));
    }
}
