package io.concord.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.jcache.operation.Exceptions;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class HostNamesTest {
    private static final InetAddress ADDRESS = InetAddress.getLoopbackAddress();

    private final FakeTime time = new FakeTime();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<String> asked = new ArrayList<>();
    private BooleanSupplier dnsAnswers = () -> true;
    private final HostNames names = new HostNames(
            List.of("one.test", "other.test", "10.0.0.1"),
            host -> {
                asked.add(host);
                if (!dnsAnswers.getAsBoolean()) {
                    throw new UnknownHostException(host);
                }
                return ADDRESS;
            },
            new TransportEnvironment(time::nanoTime, time, () -> 0.5, Runnable::run, tasks::add, Exceptions::of));

    @Test
    void the_first_request_looks_up_all_names_and_no_address() {
        assertThat(asked).isEmpty();

        assertThat(lookUp("one.test")).isCompleted();

        assertThat(asked).containsExactlyInAnyOrder("one.test", "other.test");
        assertThat(names.fallback("one.test")).isEmpty();
    }

    @Test
    void a_name_that_never_had_an_address_fails() {
        dnsAnswers = () -> false;

        assertThat(lookUp("one.test")).isCompletedExceptionally();
    }

    @Test
    void the_address_of_an_idle_endpoint_outlasts_an_outage_of_ten_minutes() {
        assertThat(lookUp("one.test")).isCompleted();
        passMinutes(60);

        dnsAnswers = () -> false;
        passMinutes(10);

        assertThat(lookUp("other.test")).isCompleted();
        assertThat(names.fallback("other.test")).contains(ADDRESS);
    }

    @Test
    void an_old_address_is_not_used() {
        assertThat(lookUp("one.test")).isCompleted();

        dnsAnswers = () -> false;
        passMinutes(HostNames.AGE_MAX.toMinutes());

        assertThat(lookUp("one.test")).isCompletedExceptionally();
        assertThat(names.fallback("one.test")).isEmpty();
    }

    @Test
    void the_last_address_is_given_up_when_dns_is_back() {
        assertThat(lookUp("one.test")).isCompleted();
        dnsAnswers = () -> false;
        passMinutes(1);

        dnsAnswers = () -> true;

        assertThat(lookUp("one.test")).isCompleted();
        assertThat(names.fallback("one.test")).isEmpty();
    }

    @Test
    void requests_stop_waiting_for_a_silent_dns_and_start_no_second_lookup() {
        assertThat(lookUp("one.test")).isCompleted();
        asked.clear();
        var first = names.lookUp("one.test");
        dnsAnswers = () -> {
            assertThat(first).isNotDone();
            time.pass(HostNames.PATIENCE);
            runTasks();
            assertThat(first).isCompleted();
            assertThat(lookUp("one.test")).isCompleted();
            assertThat(names.fallback("one.test")).contains(ADDRESS);
            return false;
        };

        runTasks();

        assertThat(asked).containsExactly("one.test");
    }

    private CompletableFuture<Void> lookUp(String host) {
        var lookup = names.lookUp(host);
        runTasks();
        return lookup;
    }

    private void passMinutes(long minutes) {
        for (int i = 0; i < minutes; i++) {
            time.pass(Duration.ofMinutes(1));
            runTasks();
        }
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }
}
