package io.concord.spring.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.client.Concord;
import io.concord.client.Leader;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.leader.event.OnRevokedEvent;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/** An application without the starter. Its executor is older than Concord's beans, so Spring would destroy it last. */
@ConcordTest
@Tag("boot-3")
class ShutdownTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final GenericApplicationContext context = new GenericApplicationContext();
    private final ThreadPoolTaskExecutor tasks = new ThreadPoolTaskExecutor();
    private final Concord concord;

    ShutdownTest(EmbeddedConcord store) {
        concord = store.client().timeout(TIMEOUT).connect();
        tasks.setWaitForTasksToCompleteOnShutdown(true);
        tasks.setAwaitTerminationSeconds(30);
        context.registerBean(ThreadPoolTaskExecutor.class, () -> tasks);
        context.registerBean(Concord.class, () -> concord);
    }

    private <T> CompletableFuture<T> whileAwaited(Supplier<T> question) {
        return CompletableFuture.supplyAsync(
                () -> {
                    await().atMost(TIMEOUT).until(tasks.getThreadPoolExecutor()::isShutdown);
                    return question.get();
                },
                tasks);
    }

    @Test
    void an_awaited_task_keeps_its_lock(Concord rival) {
        context.registerBean(ConcordLockRegistry.class, () -> new ConcordLockRegistry(concord, "shop."));
        context.refresh();
        var lock = context.getBean(ConcordLockRegistry.class).obtain("orders");
        CompletableFuture.runAsync(lock::lock, tasks).join();
        var isTaken = whileAwaited(() -> rival.locks().tryAcquire("shop.orders").isEmpty());

        context.close();

        assertThat(isTaken).isCompletedWithValue(true);
        assertThat(rival.locks().tryAcquire("shop.orders")).isPresent();
    }

    @Test
    void a_leader_is_told_to_stop_at_once_but_has_no_successor_until_its_tasks_have_ended(Concord rival) {
        var revoked = new CompletableFuture<Boolean>();
        context.addApplicationListener(event -> {
            if (event instanceof OnRevokedEvent) {
                revoked.complete(true);
            }
        });
        context.registerBean(
                ConcordLeaderInitiator.class,
                () -> new ConcordLeaderInitiator(concord, new DefaultCandidate("one", "scheduler")));
        context.refresh();
        await().atMost(TIMEOUT)
                .until(() -> context.getBean(ConcordLeaderInitiator.class)
                        .getContext()
                        .isLeader());
        var wasTold = whileAwaited(revoked::isDone);
        var leader = whileAwaited(() -> rival.elections().leader("scheduler").map(Leader::value));

        context.close();

        assertThat(wasTold).isCompletedWithValue(true);
        assertThat(leader).isCompletedWithValue(Optional.of("one"));
        assertThat(rival.elections().leader("scheduler")).isEmpty();
    }
}
