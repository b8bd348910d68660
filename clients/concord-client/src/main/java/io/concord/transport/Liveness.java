package io.concord.transport;

import io.concord.core.protocol.client.Json;
import io.concord.transport.runtime.TransportEnvironment;
import io.concord.transport.token.TokenSource;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The one judgement of which members serve this client. An answer shows that a member serves. Without answers, the client probes
 * the members that it depends on. A member is <em>down</em> if it leaves probes unanswered for three ticks, or knows no leader for
 * that long. It is <em>avoided</em> if another member has answered meanwhile, and DNS allows new connections to that one.
 *
 * <p>Time is counted in ticks of a second, so a pause of this process is one tick and causes no verdict. Thread-safe.
 */
final class Liveness {
    static final long TICK_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Ticks from an answer to the next probe. */
    static final int QUIET_TICKS = 2;

    /** Ticks from the first unanswered probe to the verdict. */
    static final int MISSED_TICKS = 3;

    /** Ticks from a refused probe to the next one. Each refusal is a line in the audit log. */
    private static final int REFUSED_TICKS = 5;

    private static final System.Logger LOG = System.getLogger(Liveness.class.getName());

    private final List<Endpoint> endpoints;
    private final TokenSource tokens;
    private final Exchange exchange;
    private final TransportEnvironment environment;
    private final Map<URI, Member> members = new LinkedHashMap<>();

    // Guarded by this, like the members.
    private final List<Consumer<ClusterState>> listeners = new ArrayList<>();
    private ClusterState state = ClusterState.UNKNOWN;
    private @Nullable Member lastServing;
    private long ticks;
    private boolean isTicking;
    private boolean wasUsed;
    private boolean hasWarned;
    private boolean hasDoubted;
    private boolean lacksToken;

    private final class Member {
        private final URI uri;
        private final Set<Runnable> dependents = new HashSet<>();
        private boolean needsProbe;
        private boolean awaitsAnswer;
        private boolean refusesToken;
        private boolean isAvoided;
        private long missedTicks;
        private long probeTick;
        private long answerTick = -1;

        Member(URI uri) {
            this.uri = uri;
        }

        boolean isDown() {
            return missedTicks >= MISSED_TICKS;
        }

        boolean isInDoubt() {
            return needsProbe || (awaitsAnswer && !isDown());
        }

        boolean canReplace(Member down) {
            return !isDown() && !refusesToken && answerTick > ticks - down.missedTicks && exchange.canConnect(uri);
        }

        void answered(int quietTicks) {
            needsProbe = false;
            awaitsAnswer = false;
            missedTicks = 0;
            answerTick = ticks;
            probeTick = ticks + quietTicks;
        }
    }

    Liveness(List<Endpoint> endpoints, TokenSource tokens, Exchange exchange, TransportEnvironment environment) {
        this.endpoints = endpoints;
        this.tokens = tokens;
        this.exchange = exchange;
        this.environment = environment;
        endpoints.forEach(endpoint -> members.computeIfAbsent(endpoint.uri(), Member::new));
    }

    /**
     * Keeps a member under observation while a request or a stream is open there.
     *
     * @param move runs at most once, when the member is avoided
     * @return ends the observation
     */
    synchronized Runnable depend(URI endpoint, Runnable move) {
        var dependents = member(endpoint).dependents;
        dependents.add(move);
        keepTicking();
        return () -> {
            synchronized (this) {
                dependents.remove(move);
            }
        };
    }

    /**
     * Reports the present state and each change. The cluster is under observation meanwhile.
     *
     * @param listener is called under the lock, so it must only pass the state on
     * @return removes the listener
     */
    synchronized Runnable listen(Consumer<ClusterState> listener) {
        listeners.add(listener);
        listener.accept(state);
        keepTicking();
        return () -> {
            synchronized (this) {
                listeners.remove(listener);
            }
        };
    }

    /** Records that a member has just served a request of the application. */
    synchronized void served(URI endpoint) {
        serves(member(endpoint), QUIET_TICKS);
        if (members.values().stream().anyMatch(Member::isDown)) {
            wasUsed = true;
            keepTicking();
        }
    }

    /** Records that a member has not served a request. Probes decide what that means. */
    synchronized void doubt(URI endpoint) {
        member(endpoint).needsProbe = true;
        hasDoubted = true;
        wasUsed = true;
        keepTicking();
    }

    synchronized boolean hasDoubted() {
        return hasDoubted;
    }

    synchronized boolean isAvoided(URI endpoint) {
        return member(endpoint).isAvoided;
    }

    private Member member(URI endpoint) {
        return Objects.requireNonNull(members.get(endpoint));
    }

    private void keepTicking() {
        if (!isTicking) {
            isTicking = true;
            environment.timer().after(TICK_NANOS, () -> environment.callbacks().execute(this::tick));
        }
    }

    private void tick() {
        var actions = new ArrayList<Runnable>();
        synchronized (this) {
            ticks++;
            members.values().forEach(member -> member.missedTicks += member.awaitsAnswer ? 1 : 0);
            judge();
            boolean isNeeded = wasUsed
                    || !listeners.isEmpty()
                    || members.values().stream().anyMatch(member -> !member.dependents.isEmpty());
            // After a first miss, the client needs to know whether the others are better.
            boolean asksAll = members.values().stream().anyMatch(member -> member.missedTicks == 1)
                    || (!listeners.isEmpty() && state != ClusterState.SERVES);
            for (var member : members.values()) {
                member.needsProbe |= asksAll || (isNeeded && member.isDown());
                plan(member, actions);
            }
            wasUsed = false;
            isTicking = false;
            if (isNeeded || members.values().stream().anyMatch(Member::isInDoubt)) {
                keepTicking();
            }
        }
        actions.forEach(Runnable::run);
    }

    /** Adds what must be done for a member in this tick, without the lock. */
    private void plan(Member member, List<Runnable> actions) {
        if (member.isAvoided) {
            actions.add(() -> exchange.disconnect(member.uri));
            actions.addAll(member.dependents);
            member.dependents.clear();
        }
        boolean isObserved = !member.dependents.isEmpty() || (!listeners.isEmpty() && member == lastServing);
        if ((isObserved || member.isInDoubt()) && ticks >= member.probeTick) {
            member.needsProbe = false;
            member.awaitsAnswer = true;
            // Probes overlap, so that one dead connection causes no verdict.
            member.probeTick = ticks + (member.isDown() ? QUIET_TICKS : 1);
            actions.add(() -> probe(member.uri).thenAccept(answer -> probed(member, answer)));
        }
    }

    /** Records that the application log already says that the token is refused. */
    synchronized void skipTokenWarning() {
        hasWarned = true;
    }

    /** Asks a member without judging it. Never fails. */
    CompletableFuture<Answer> probe(URI endpoint) {
        return probe(endpoint, true).exceptionally(Reasons::notSent);
    }

    /** Asks for the cluster's status. A refused token counts only if there is no better one. Fails if there is no token. */
    private CompletableFuture<Answer> probe(URI endpoint, boolean mayRenew) {
        return tokens.current()
                .thenCompose(token -> exchange.status(endpoint, token, MISSED_TICKS * TICK_NANOS)
                        .thenCompose(answer -> answer.refusesToken() && mayRenew && tokens.renew(token)
                                ? probe(endpoint, false)
                                : CompletableFuture.completedFuture(answer)));
    }

    private synchronized void probed(Member member, Answer answer) {
        if (answer instanceof Answer.Responded status) {
            if (Json.strings(status.json()).containsKey("leader")) {
                serves(member, QUIET_TICKS);
            }
        } else if (answer.isServing()) {
            // The token may not read the status, or its rate limit is reached.
            serves(member, REFUSED_TICKS);
        } else if (answer instanceof Answer.Refused refused) {
            lacksToken = refused.detail().endsWith(MissingToken.ADVICE);
            // A proxy that does not pass the probe says nothing against the member.
            if (answer.refusesToken() && !member.refusesToken) {
                members.values().forEach(other -> other.needsProbe |= !other.refusesToken);
                keepTicking();
            }
            member.refusesToken = answer.refusesToken();
            member.answered(REFUSED_TICKS);
            judge();
        }
    }

    private void serves(Member member, int quietTicks) {
        boolean isNews = member.isDown() || state != ClusterState.SERVES;
        if (member.refusesToken) {
            members.values().forEach(each -> each.refusesToken = false);
        }
        member.answered(quietTicks);
        lastServing = member;
        if (isNews) {
            judge();
            if (!isTokenRefused()) {
                enter(ClusterState.SERVES);
            }
        }
    }

    /** Decides which members are avoided, and whether the cluster has stopped serving. Only an answer shows that it serves. */
    private void judge() {
        for (var member : members.values()) {
            boolean avoids = member.isDown() && members.values().stream().anyMatch(other -> other.canReplace(member));
            if (avoids != member.isAvoided) {
                member.isAvoided = avoids;
                log(Level.DEBUG, member.uri + (avoids ? " does not serve and is avoided" : " is used again"));
            }
        }
        endpoints.forEach(endpoint -> endpoint.setAvoided(member(endpoint.uri()).isAvoided));
        if (members.values().stream().allMatch(Member::isDown)) {
            enter(ClusterState.UNAVAILABLE);
        } else if (isTokenRefused()) {
            enter(ClusterState.REFUSES_TOKEN);
        }
    }

    /** Returns whether most members that answer refuse the token. One alone may have a wrong clock. */
    private boolean isTokenRefused() {
        var answering =
                members.values().stream().filter(member -> !member.isDown()).toList();
        return 2 * answering.stream().filter(member -> member.refusesToken).count() > answering.size();
    }

    private void enter(ClusterState next) {
        if (next == state) {
            return;
        }
        state = next;
        if (next == ClusterState.REFUSES_TOKEN && !hasWarned) {
            hasWarned = true;
            log(
                    Level.WARNING,
                    "the cluster refuses the token of this client, which may be expired or revoked. Requests fail, and"
                            + " locks, leases and registrations end, until the client has a valid token"
                            + (lacksToken ? MissingToken.ADVICE : ""));
        } else if (next == ClusterState.SERVES && hasWarned) {
            hasWarned = false;
            log(Level.INFO, "the cluster accepts the token of this client again");
        }
        listeners.forEach(listener -> listener.accept(next));
    }

    /** Logs on another thread, because a slow handler must not hold the lock. */
    private void log(Level level, String message) {
        environment.callbacks().execute(() -> LOG.log(level, message));
    }
}
