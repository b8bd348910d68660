package io.concord.transport.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cache.cluster.Exceptions;
import io.concord.transport.runtime.FakeTime;
import io.concord.transport.runtime.TransportEnvironment;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class HostNamesTest {
    private static final URI NAMED = URI.create("http://one.test");
    private static final URI NUMERIC = URI.create("http://127.0.0.1");

    private final FakeTime time = new FakeTime();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<String> asked = new ArrayList<>();
    private BooleanSupplier dnsAnswers = () -> true;
    private final HostNames names = names(Optional.empty());

    @Test
    void an_address_needs_no_lookup() {
        assertThat(names.lookUp(NUMERIC)).isCompleted();

        assertThat(tasks).isEmpty();
        assertThat(names.dependsOnDns(NUMERIC)).isFalse();
    }

    @Test
    void with_a_proxy_only_its_name_is_looked_up() {
        var proxied = names(Optional.of(InetSocketAddress.createUnresolved("proxy.test", 3128)));

        assertThat(done(proxied.lookUp(NAMED))).isCompleted();

        assertThat(asked).containsExactly("proxy.test");
        assertThat(proxied.dependsOnDns(NUMERIC)).isTrue();
    }

    @Test
    void a_name_fails_while_dns_fails_although_it_had_an_address() {
        assertThat(done(names.lookUp(NAMED))).isCompleted();

        dnsAnswers = () -> false;
        assertThat(done(names.lookUp(NAMED))).isCompletedExceptionally();
        assertThat(names.isFailing(NAMED)).isTrue();

        dnsAnswers = () -> true;
        assertThat(done(names.resolves(NAMED))).isCompletedWithValue(true);
        assertThat(names.isFailing(NAMED)).isFalse();
    }

    @Test
    void a_slow_dns_counts_as_failing_while_requests_wait_for_one_lookup() {
        var requests = new ArrayList<>(List.of(names.lookUp(NAMED)));
        var resolves = names.resolves(NAMED);
        dnsAnswers = () -> {
            assertThat(resolves).isNotDone();
            time.pass(HostNames.PATIENCE);
            assertThat(done(resolves)).isCompletedWithValue(false);
            assertThat(names.isFailing(NAMED)).isTrue();
            requests.add(done(names.lookUp(NAMED)));
            assertThat(requests).noneMatch(CompletableFuture::isDone);
            return true;
        };

        assertThat(done(requests.get(0))).isCompleted();

        assertThat(requests.get(1)).isCompleted();
        assertThat(asked).containsExactly("one.test");
    }

    private HostNames names(Optional<InetSocketAddress> proxy) {
        return new HostNames(
                proxy,
                host -> {
                    asked.add(host);
                    if (!dnsAnswers.getAsBoolean()) {
                        throw new UnknownHostException(host);
                    }
                    return InetAddress.getLoopbackAddress();
                },
                new TransportEnvironment(time::nanoTime, time, () -> 0.5, Runnable::run, tasks::add, Exceptions::of));
    }

    /** Runs the tasks that wait, and returns the future. */
    private <T> CompletableFuture<T> done(CompletableFuture<T> future) {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
        return future;
    }
}
