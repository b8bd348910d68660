package io.concord.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.concord.client.Concord;
import io.concord.client.ConcordBuilder;
import io.concord.client.ConcordException;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

@ConcordTest
@Tag("boot-3")
class ShutdownTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final EmbeddedConcord store;

    ShutdownTest(EmbeddedConcord store) {
        this.store = store;
    }

    static class Pool {
        @Bean
        ThreadPoolTaskExecutor tasks() {
            var tasks = new ThreadPoolTaskExecutor();
            tasks.setWaitForTasksToCompleteOnShutdown(true);
            tasks.setAwaitTerminationSeconds(30);
            return tasks;
        }
    }

    static class LazyScheduler {
        @Bean
        @Lazy
        ThreadPoolTaskScheduler tasks() {
            var tasks = new ThreadPoolTaskScheduler();
            tasks.setWaitForTasksToCompleteOnShutdown(true);
            tasks.setAwaitTerminationSeconds(30);
            return tasks;
        }
    }

    static class PlainExecutor {
        @Bean
        ExecutorService tasks() {
            return Executors.newSingleThreadExecutor();
        }

        @Bean
        DisposableBean awaiting(ExecutorService tasks) {
            return () -> {
                tasks.shutdown();
                tasks.awaitTermination(30, TimeUnit.SECONDS);
            };
        }
    }

    static class ClientThatNeedsThePool extends Pool {
        @Bean
        @DependsOn("tasks")
        Concord own(ConcordBuilder builder) {
            return builder.connect();
        }
    }

    static Stream<Arguments> applications() {
        return Stream.of(Pool.class, LazyScheduler.class, PlainExecutor.class, ClientThatNeedsThePool.class)
                .flatMap(tasks -> Stream.of(Arguments.of(tasks, false), Arguments.of(tasks, true)));
    }

    private ApplicationContextRunner application(boolean hasCaches) {
        return (hasCaches ? Applications.withCaching() : Applications.withoutCaching())
                .withPropertyValues(
                        "concord.client.endpoints=" + store.address(), "concord.client.timeout-millis=30000");
    }

    /** Starts a task that asks, after its executor's shutdown has begun, whether it still has its lock. */
    private static CompletableFuture<Boolean> keepsLock(ApplicationContext context) {
        var tasks = context.getBean("tasks", Executor.class);
        BooleanSupplier isAwaited = tasks instanceof ThreadPoolTaskExecutor pool
                ? pool.getThreadPoolExecutor()::isShutdown
                : tasks instanceof ThreadPoolTaskScheduler scheduler
                        ? scheduler.getScheduledExecutor()::isShutdown
                        : ((ExecutorService) tasks)::isShutdown;
        var lock = context.getBean(Concord.class).locks().acquire("orders", Duration.ZERO);
        return CompletableFuture.supplyAsync(
                () -> {
                    await().atMost(PATIENCE).until(isAwaited::getAsBoolean);
                    return lock.isHeld() && lock.closeAsync().join();
                },
                tasks);
    }

    @ParameterizedTest
    @MethodSource("applications")
    void an_awaited_task_keeps_its_lock(Class<?> tasks, boolean hasCaches) {
        application(hasCaches).withUserConfiguration(tasks).run(context -> {
            var kept = keepsLock(context);
            var concord = context.getBean(Concord.class);

            context.close();

            assertThat(kept).isCompletedWithValue(true);
            assertThatExceptionOfType(ConcordException.class)
                    .isThrownBy(() -> concord.entries().get("greeting"));
        });
    }

    @Test
    void the_end_of_a_child_context_leaves_the_client_and_the_tasks_of_its_parent() {
        application(false).withUserConfiguration(Pool.class).run(parent -> {
            var child = new AnnotationConfigApplicationContext();
            child.setParent(parent);
            child.register(Pool.class);
            child.refresh();
            var keptInChild = keepsLock(child);

            child.close();
            var keptInParent = keepsLock(parent);
            parent.close();

            assertThat(keptInChild).isCompletedWithValue(true);
            assertThat(keptInParent).isCompletedWithValue(true);
        });
    }
}
