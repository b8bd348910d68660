package io.concord.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.transport.runtime.Backoff;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** How often a client may retry, and how long it waits before. */
class RetryBudgetTest {
    private final RetryBudget budget = new RetryBudget(0);

    @Test
    void an_exhausted_budget_refills_with_time() {
        useUp();

        long wait = budget.take(0);

        assertThat(wait).isEqualTo((long) (TimeUnit.SECONDS.toNanos(1) / RetryBudget.TOKENS_EACH_SECOND));
        assertThat(budget.take(wait)).isZero();
        assertThat(budget.take(wait)).isPositive();
    }

    @Test
    void served_requests_refill_the_budget() {
        useUp();

        for (int i = 0; i < 11; i++) {
            budget.served();
        }

        assertThat(budget.take(0)).isZero();
        assertThat(budget.take(0)).isPositive();
    }

    @Test
    void a_pause_doubles_up_to_its_limit_and_half_of_it_is_random() {
        assertThat(new Backoff(100, 1_000, () -> 0).nanos(1)).isEqualTo(50);
        assertThat(new Backoff(100, 1_000, () -> 1).nanos(1)).isEqualTo(100);
        assertThat(new Backoff(100, 1_000, () -> 1).nanos(3)).isEqualTo(400);
        assertThat(new Backoff(100, 1_000, () -> 1).nanos(9)).isEqualTo(1_000);
        assertThat(new Backoff(100, 1_000, () -> 1).nanos(Integer.MAX_VALUE)).isEqualTo(1_000);
    }

    private void useUp() {
        for (int i = 0; i < RetryBudget.TOKENS_MAX; i++) {
            assertThat(budget.take(0)).isZero();
        }
    }
}
