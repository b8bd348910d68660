package io.concord.transport.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.transport.runtime.FakeTime;
import io.concord.transport.runtime.TransportEnvironment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RenewedTokenTest {
    private static final Optional<String> FIRST = Optional.of("token-1");
    private final FakeTime time = new FakeTime();
    private int requests;
    private Supplier<CompletableFuture<IssuedToken>> provider = this::issue;
    private final RenewedToken tokens = new RenewedToken(
            "the provider",
            () -> {
                requests++;
                return provider.get();
            },
            new TransportEnvironment(
                    time::nanoTime,
                    time,
                    () -> 0,
                    Runnable::run,
                    Runnable::run,
                    failure -> new IllegalStateException()),
            Duration.ofSeconds(2));

    @Test
    void the_token_is_renewed_after_half_of_its_lifetime_until_the_client_closes() {
        assertThat(tokens.current()).isCompletedWithValue(FIRST);
        pass(149);
        assertThat(tokens.current()).isCompletedWithValue(FIRST);
        pass(1);
        assertThat(tokens.current()).isCompletedWithValue(Optional.of("token-2"));

        tokens.close();
        pass(1000);
        assertThat(requests).isEqualTo(2);
    }

    @Test
    void a_suspended_client_renews_its_token_only_afterwards() {
        tokens.current().join();

        tokens.setSuspended(true);
        pass(1000);
        assertThat(requests).isOne();
        tokens.setSuspended(false);

        assertThat(tokens.current()).isCompletedWithValue(Optional.of("token-2"));
    }

    @Test
    void a_renewal_that_hangs_delays_no_caller() {
        tokens.current().join();
        provider = CompletableFuture::new;

        pass(200);

        assertThat(tokens.current()).isCompletedWithValue(FIRST);
        assertThat(requests).isEqualTo(2);
    }

    @Test
    void callers_share_the_first_request_and_learn_that_it_is_late() {
        provider = CompletableFuture::new;
        var callers = List.of(tokens.current(), tokens.current());

        pass(2);

        callers.forEach(caller ->
                assertThatThrownBy(() -> caller.getNow(FIRST)).hasMessageContaining("the provider has not answered"));
        assertThat(requests).isOne();
    }

    @Test
    void during_an_outage_the_token_serves_until_it_expires_although_a_node_rejects_it() {
        tokens.current().join();
        provider = () -> CompletableFuture.failedFuture(new NoTokenException("away"));

        pass(290);
        tokens.renew(FIRST);
        assertThat(tokens.current()).isCompletedWithValue(FIRST);
        pass(10);
        assertThatThrownBy(() -> tokens.current().join()).hasMessageContaining("away");
        assertThat(requests).isLessThan(60);

        provider = this::issue;
        pass(6);
        assertThat(tokens.current().join()).isPresent().isNotEqualTo(FIRST);
    }

    @Test
    void a_cluster_that_rejects_every_token_causes_few_requests() {
        for (int i = 0; i < 300; i++) {
            tokens.renew(tokens.current().join());
            pass(1);
        }

        assertThat(requests).isBetween(5, 16);
    }

    @ParameterizedTest
    @CsvSource({"true, 0, 19", "false, 120, 3"})
    void a_refusal_and_retry_after_slow_down_the_retries(boolean isRefusal, int retryAfter, int expected) {
        provider = () ->
                CompletableFuture.failedFuture(new NoTokenException("no", isRefusal, Duration.ofSeconds(retryAfter)));

        for (int i = 0; i < 280; i++) {
            assertThat(tokens.current()).isCompletedExceptionally();
            pass(1);
        }

        assertThat(requests).isEqualTo(expected);
    }

    private CompletableFuture<IssuedToken> issue() {
        return CompletableFuture.completedFuture(new IssuedToken("token-" + requests, Duration.ofSeconds(300)));
    }

    private void pass(int seconds) {
        time.pass(Duration.ofSeconds(seconds));
    }
}
