package io.concord.transport;

import static io.concord.transport.ClusterState.REFUSES_TOKEN;
import static io.concord.transport.ClusterState.SERVES;
import static io.concord.transport.ClusterState.UNAVAILABLE;
import static io.concord.transport.ClusterState.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.protocol.Headers;
import io.concord.settings.TransportSettings;
import io.concord.transport.runtime.FakeTime;
import io.concord.transport.runtime.TransportEnvironment;
import io.concord.transport.token.TokenSource;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.logging.ConsoleHandler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The judgement of three members, and the requests that follow it, with a clock that the test controls. */
class LivenessTest {
    private static final URI H1 = URI.create("https://h1:9443");
    private static final URI H2 = URI.create("https://h2:9443");
    private static final URI H3 = URI.create("https://h3:9443");
    private static final Answer OK = new Answer.Responded("{\"status\":\"ok\",\"leader\":\"n1\"}");
    private static final Answer NO_MAJORITY = new Answer.Responded("{\"status\":\"no-quorum\"}");
    private static final Answer SILENCE = new Answer.NotServed("no answer in time", true);
    private static final Answer EXPIRED = new Answer.Refused("unauthorized", "the token has expired", true);

    private final FakeTime time = new FakeTime();
    private final Members members = new Members();
    private final Tokens tokens = new Tokens();
    private final TransportEnvironment environment = new TransportEnvironment(
            time::nanoTime,
            time,
            () -> 0.5,
            Runnable::run,
            Runnable::run,
            failure -> new IllegalStateException(failure.message()));
    private final Endpoints endpoints = new Endpoints(List.of(H1, H2, H3), 4, 0, time.nanoTime());
    private final Liveness liveness = new Liveness(endpoints.all(), tokens, members, environment);
    private final Exchange judged = new JudgedExchange(members, liveness, null);
    private final Dispatcher dispatcher =
            new Dispatcher(TransportSettings.STANDARD, endpoints, tokens, judged, environment, null);
    private final Requests requests = new Requests(
            dispatcher.failover(),
            tokens,
            judged,
            environment,
            Duration.ofSeconds(5).toNanos());
    private final List<ClusterState> states = new ArrayList<>();
    private final List<String> moves = new ArrayList<>();
    private final List<Level> logged = new ArrayList<>();
    private final Logger log = Logger.getLogger(Liveness.class.getName());
    private final ConsoleHandler handler = new ConsoleHandler() {
        @Override
        public void publish(LogRecord entry) {
            logged.add(entry.getLevel());
        }
    };

    private record Sent(URI endpoint, Request request, CompletableFuture<Answer> answer) {}

    /** Members that hold requests for locks, and give one answer to all other requests. */
    private final class Members implements Exchange {
        private final ClusterIdentity cluster = new ClusterIdentity();

        @Override
        public ClusterIdentity cluster() {
            return cluster;
        }

        final Map<URI, Answer> answers = new HashMap<>();
        final List<URI> probed = new ArrayList<>();
        final List<URI> disconnected = new ArrayList<>();
        final List<Sent> sent = new ArrayList<>();
        Duration delay = Duration.ofMillis(1);
        String expiredToken = "";
        boolean hasDns = true;

        void allAnswer(Answer answer) {
            List.of(H1, H2, H3).forEach(endpoint -> answers.put(endpoint, answer));
        }

        @Override
        public CompletableFuture<Answer> post(URI endpoint, Optional<String> token, Post post) {
            throw new UnsupportedOperationException("these members serve no batches");
        }

        @Override
        public CompletableFuture<Answer> send(
                URI endpoint, Optional<String> token, Request request, long timeoutNanos, long heldNanos) {
            var answer = heldNanos > 0 ? new CompletableFuture<Answer>() : answer(endpoint, token, timeoutNanos);
            sent.add(new Sent(endpoint, request, answer));
            return answer;
        }

        @Override
        public CompletableFuture<Answer> status(URI endpoint, Optional<String> token, long timeoutNanos) {
            probed.add(endpoint);
            return answer(endpoint, token, timeoutNanos);
        }

        @Override
        public boolean canConnect(URI endpoint) {
            return hasDns;
        }

        @Override
        public void disconnect(URI endpoint) {
            disconnected.add(endpoint);
        }

        private CompletableFuture<Answer> answer(URI endpoint, Optional<String> token, long timeoutNanos) {
            var answer = token.orElseThrow().equals(expiredToken) ? EXPIRED : answers.getOrDefault(endpoint, OK);
            var future = new CompletableFuture<Answer>();
            time.after(answer.equals(SILENCE) ? timeoutNanos : delay.toNanos(), () -> future.complete(answer));
            return future;
        }
    }

    private static final class Tokens implements TokenSource {
        String current = "t1";
        String next = "t1";

        @Override
        public CompletableFuture<Optional<String>> current() {
            return CompletableFuture.completedFuture(Optional.of(current));
        }

        @Override
        public boolean renew(Optional<String> rejected) {
            current = next;
            return !rejected.orElseThrow().equals(next);
        }
    }

    @BeforeEach
    void readLog() {
        log.addHandler(handler);
    }

    @AfterEach
    void leaveLog() {
        log.removeHandler(handler);
    }

    @Test
    void a_held_request_leaves_a_silent_member_with_its_id_and_the_rest_of_its_wait() {
        members.answers.put(H1, SILENCE);

        var lock = waitForLock();
        pass(5);

        assertThat(members.sent).extracting(Sent::endpoint).containsExactly(H1, H2);
        var resent = members.sent.get(1);
        assertThat(resent.request().headers()).containsEntry(Headers.IDEMPOTENCY_KEY, "id-1");
        assertThat(resent.request().target()).isEqualTo("/v1/locks/nightly?ttl=PT34S&wait=PT56S");
        assertThat(members.disconnected).containsOnly(H1);
        resent.answer().complete(new Answer.Responded("{}"));
        assertThat(lock).isCompletedWithValue("{}");
    }

    @Test
    void a_watch_stays_with_its_member_until_dns_allows_a_connection_to_another_one() {
        members.hasDns = false;
        members.answers.put(H3, SILENCE);

        watch(H3);
        pass(10);
        assertThat(moves).isEmpty();

        members.hasDns = true;
        pass(1);
        assertThat(moves).containsExactly("h3");
    }

    @Test
    void a_request_that_is_still_held_is_resent_to_the_same_member() {
        waitForLock();
        pass(10);

        members.sent.get(0).answer().complete(Answer.NotServed.STILL_HELD);

        assertThat(members.sent).extracting(Sent::endpoint).containsExactly(H1, H1);
    }

    @Test
    void a_watch_leaves_a_member_without_a_majority_that_no_request_uses() {
        watch(H3);
        pass(10);

        members.answers.put(H3, NO_MAJORITY);
        pass(5);

        assertThat(moves).containsExactly("h3");
    }

    @Test
    void new_requests_avoid_a_silent_member_until_it_answers_again() {
        members.answers.put(H1, SILENCE);
        watch(H1);
        pass(60);

        dispatcher.prefer(endpoints.all().get(0));
        read();
        assertThat(members.sent).extracting(Sent::endpoint).containsExactly(H2);

        members.answers.clear();
        read();
        pass(3);
        assertThat(liveness.isAvoided(H1)).isFalse();
        assertThat(endpoints.all().get(0).restsNanos(time.nanoTime())).isZero();
    }

    @Test
    void nothing_moves_while_no_member_is_better() {
        watch(H1);
        pass(10);

        members.allAnswer(SILENCE);
        pass(60);
        assertThat(moves).isEmpty();

        members.answers.remove(H2);
        pass(4);
        assertThat(moves).containsExactly("h1");
    }

    @Test
    void a_slow_member_is_not_left() {
        members.delay = Duration.ofMillis(2_500);
        liveness.listen(states::add);
        watch(H1);

        pass(60);

        assertThat(moves).isEmpty();
        assertThat(states).containsExactly(UNKNOWN, SERVES);
    }

    @Test
    void a_pause_of_the_client_causes_no_verdict() {
        liveness.listen(states::add);
        watch(H1);
        pass(10);
        members.allAnswer(SILENCE);
        pass(2);

        members.answers.clear();
        time.jump(Duration.ofMinutes(5));
        pass(10);

        assertThat(moves).isEmpty();
        assertThat(states).containsExactly(UNKNOWN, SERVES);
    }

    @Test
    void an_idle_client_sends_nothing_even_after_an_outage() {
        read();
        pass(60);
        assertThat(members.probed).isEmpty();

        members.allAnswer(SILENCE);
        read();
        pass(30);
        members.probed.clear();
        pass(600);
        assertThat(members.probed).isEmpty();
    }

    @Test
    void dependents_share_the_probes_and_answers_replace_them() {
        for (int i = 0; i < 100; i++) {
            watch(H1);
        }
        pass(20);
        assertThat(members.probed).hasSize(10).containsOnly(H1);

        members.probed.clear();
        for (int i = 0; i < 20; i++) {
            read();
            pass(1);
        }
        assertThat(members.probed).isEmpty();
    }

    @Test
    void a_member_that_refuses_the_probe_is_alive_and_is_asked_less_often() {
        members.answers.put(H1, new Answer.Refused("forbidden", "no rule lets 'alice' read", false));
        members.answers.put(H2, new Answer.Refused("forbidden", "403 from a proxy", true));
        watch(H1);
        watch(H2);
        watch(H3);

        pass(50);

        assertThat(moves).isEmpty();
        assertThat(members.probed).filteredOn(H1::equals).hasSize(10);
    }

    @Test
    void a_listener_learns_of_outages_but_not_of_the_loss_of_one_member() {
        liveness.listen(states::add);
        pass(10);
        for (var silent : List.of(H1, H2, H3)) {
            members.answers.clear();
            members.answers.put(silent, SILENCE);
            pass(10);
        }
        assertThat(states).containsExactly(UNKNOWN, SERVES);

        members.answers.put(H1, NO_MAJORITY);
        members.answers.put(H2, SILENCE);
        pass(8);
        assertThat(states).containsExactly(UNKNOWN, SERVES, UNAVAILABLE);

        members.answers.clear();
        pass(3);
        assertThat(states).containsExactly(UNKNOWN, SERVES, UNAVAILABLE, SERVES);
    }

    @Test
    void a_refused_token_is_logged_once_also_without_a_listener() {
        members.expiredToken = "t1";
        for (int i = 0; i < 5; i++) {
            read();
            pass(10);
        }
        assertThat(logged).containsExactly(Level.WARNING);

        tokens.next = "t2";
        liveness.listen(states::add);
        pass(6);

        assertThat(logged).containsExactly(Level.WARNING, Level.INFO);
        assertThat(states).containsExactly(REFUSES_TOKEN, SERVES);
    }

    @Test
    void neither_a_renewed_token_nor_one_member_with_a_wrong_clock_is_a_refusal() {
        members.answers.put(H3, EXPIRED);
        liveness.listen(states::add);
        watch(H3);
        pass(10);

        members.expiredToken = "t1";
        tokens.next = "t2";
        pass(30);

        assertThat(states).containsExactly(UNKNOWN, SERVES);
        assertThat(logged).isEmpty();
    }

    private CompletableFuture<String> waitForLock() {
        return requests.send(Request.post("the lock", "/v1/locks/nightly")
                .with("ttl", Duration.ofSeconds(30))
                .with("wait", Duration.ofMinutes(1))
                .withHeader(Headers.IDEMPOTENCY_KEY, "id-1")
                .heldFor(Duration.ofMinutes(1)));
    }

    private void read() {
        requests.send(Request.get("the lock", "/v1/locks/nightly"));
    }

    private void watch(URI endpoint) {
        liveness.depend(endpoint, () -> moves.add(endpoint.getHost()));
    }

    private void pass(int seconds) {
        time.pass(Duration.ofSeconds(seconds));
    }
}
