package io.concord.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cache.cluster.Exceptions;
import io.concord.core.model.EntryName;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.operation.Reply;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.settings.TransportSettings;
import io.concord.transport.runtime.FakeTime;
import io.concord.transport.runtime.Timeouts;
import io.concord.transport.runtime.TransportEnvironment;
import io.concord.transport.token.TokenSource;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The deadline of a cache's operation whose endpoint does not answer. */
class RestartedTimeoutTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final FakeTime time = new FakeTime();
    private final FakeExchange exchange = new FakeExchange(new FakeStore());
    private final CompletableFuture<Boolean> freshAttempt = new CompletableFuture<>();
    private final Dispatcher dispatcher = new Dispatcher(
            new TransportSettings(TIMEOUT, TIMEOUT, 4, 100, 1 << 26, 500, 1 << 20),
            new Endpoints(List.of(URI.create("https://h1:9443")), 4, 0, 0),
            TokenSource.constant(Optional.empty()),
            exchange,
            new TransportEnvironment(time::nanoTime, time, () -> 0.5, Runnable::run, Runnable::run, Exceptions::of),
            new Timeouts(TIMEOUT, time::nanoTime, nanos -> freshAttempt));

    @Test
    void an_outage_costs_one_timeout() {
        var read = read(TIMEOUT);

        time.pass(TIMEOUT);

        assertThat(read).isCompletedExceptionally();
    }

    @Test
    void an_operation_outlasts_a_pause_of_the_process() {
        var read = read(TIMEOUT);

        time.jump(Duration.ofSeconds(6));
        time.pass(Duration.ofSeconds(4));
        exchange.release();

        assertThat(read).isCompleted();
    }

    @Test
    void a_cluster_that_serves_the_fresh_attempt_gets_one_more_timeout() {
        freshAttempt.complete(true);
        var read = read(TIMEOUT);

        time.pass(TIMEOUT.multipliedBy(2).minusMillis(1));
        assertThat(read).isNotDone();
        time.pass(Duration.ofMillis(1));

        assertThat(read).isCompletedExceptionally();
    }

    @Test
    void a_deadline_of_the_caller_is_final() {
        var read = read(Duration.ofSeconds(4));

        time.jump(Duration.ofSeconds(6));
        time.pass(Duration.ZERO);

        assertThat(read).isCompletedExceptionally();
    }

    private CompletableFuture<Reply> read(Duration left) {
        var pending = PendingOperation.of(
                new BatchOperation.Contains(new EntryName(Namespace.DEFAULT, new Key("tea")), false));
        exchange.hold();
        dispatcher.submit(pending.within(left));
        return pending.stage();
    }
}
