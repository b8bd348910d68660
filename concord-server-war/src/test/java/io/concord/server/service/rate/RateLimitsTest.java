package io.concord.server.service.rate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.concord.core.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RateLimitsTest {
    private static final long SECOND = 1_000_000_000;

    private final AtomicLong nanos = new AtomicLong(-5 * SECOND);
    private final List<String> refused = new ArrayList<>();

    private RateLimits limits(long requests, long bytes, int burstSeconds) {
        return new RateLimits(new RateSettings(requests, bytes, burstSeconds), refused::add, nanos::get);
    }

    private static long refusedFor(RateLimits limits, String identity) {
        var refusal = catchThrowableOfType(RateLimitedException.class, () -> limits.admit(identity, Optional::empty));
        assertThat(refusal).isNotNull();
        assertThat(refusal.code()).isEqualTo(ErrorCode.TOO_MANY_REQUESTS);
        return refusal.retryAfterSeconds();
    }

    private static void take(RateLimits limits, String identity, int count) {
        for (int i = 0; i < count; i++) {
            limits.admit(identity, Optional::empty);
        }
    }

    @Test
    void a_burst_is_admitted_and_then_the_rate_applies() {
        var limits = limits(10, 0, 3);

        take(limits, "alice", 30);

        assertThat(refusedFor(limits, "alice")).isEqualTo(1);
        assertThat(refused).containsExactly("requests");
        nanos.addAndGet(SECOND);
        take(limits, "alice", 10);
        refusedFor(limits, "alice");
    }

    @Test
    void an_identity_does_not_use_up_the_limit_of_another() {
        var limits = limits(10, 0, 1);

        take(limits, "alice", 10);

        refusedFor(limits, "alice");
        assertThatCode(() -> take(limits, "bob", 10)).doesNotThrowAnyException();
    }

    @Test
    void a_refused_caller_is_admitted_after_the_announced_time_and_not_before() {
        var limits = limits(2, 0, 1);
        var account = limits.admit("alice", Optional::empty);
        // Like a batch of 20 operations: the next request is possible after nine and a half seconds.
        account.chargeRequests(19);

        long seconds = refusedFor(limits, "alice");

        assertThat(seconds).isEqualTo(10);
        nanos.addAndGet((seconds - 1) * SECOND);
        assertThat(refusedFor(limits, "alice")).isEqualTo(1);
        nanos.addAndGet(SECOND);
        assertThatCode(() -> limits.admit("alice", Optional::empty)).doesNotThrowAnyException();
    }

    @Test
    void bodies_are_charged_after_they_arrived_and_may_exceed_the_burst() {
        var limits = limits(0, 1_000, 2);
        limits.admit("alice", Optional::empty).chargeBytes(7_000);

        long seconds = refusedFor(limits, "alice");

        assertThat(refused).containsExactly("bytes");
        assertThat(seconds).isEqualTo(6);
        nanos.addAndGet(seconds * SECOND);
        assertThatCode(() -> limits.admit("alice", Optional::empty)).doesNotThrowAnyException();
    }

    @Test
    void a_request_refused_for_its_bytes_does_not_count_as_a_request() {
        var limits = limits(2, 1_000, 1);
        limits.admit("alice", Optional::empty).chargeBytes(1_500);
        refusedFor(limits, "alice");
        refusedFor(limits, "alice");

        nanos.addAndGet(SECOND / 2 + SECOND / 100);

        assertThatCode(() -> take(limits, "alice", 2)).doesNotThrowAnyException();
    }

    @Test
    void nothing_is_counted_or_kept_without_a_limit() {
        var limits = limits(0, 0, 1);

        take(limits, "alice", 100_000);

        assertThat(limits.accountCount()).isZero();
        assertThat(limits.admit("alice", Optional::empty).countsBytes()).isFalse();
    }

    @Test
    void only_accounts_that_are_full_again_are_forgotten() {
        var limits = limits(10, 0, 1);
        for (int i = 0; i < RateLimits.ACCOUNTS_MAX - 1; i++) {
            limits.admit("user-" + i, Optional::empty);
        }
        nanos.addAndGet(SECOND);
        take(limits, "alice", 10);

        limits.admit("bob", Optional::empty);

        assertThat(limits.accountCount()).isEqualTo(2);
        refusedFor(limits, "alice");
    }

    @Test
    void identities_beyond_the_largest_number_of_accounts_share_one() {
        var limits = limits(10, 0, 1);
        for (int i = 0; i < RateLimits.ACCOUNTS_MAX; i++) {
            limits.admit("user-" + i, Optional::empty);
        }

        for (int i = 0; i < 10; i++) {
            limits.admit("late-" + i, Optional::empty);
        }

        refusedFor(limits, "late-11");
        assertThat(limits.accountCount()).isEqualTo(RateLimits.ACCOUNTS_MAX);
        assertThatCode(() -> limits.admit("user-7", Optional::empty)).doesNotThrowAnyException();
    }
}
