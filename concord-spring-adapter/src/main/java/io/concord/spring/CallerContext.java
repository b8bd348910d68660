package io.concord.spring;

import io.concord.cache.adapter.SkippedOperations;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.task.TaskDecorator;
import org.springframework.core.task.TaskExecutor;
import org.springframework.core.task.support.ContextPropagatingTaskDecorator;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** Carries the thread-locals of a caller to another thread, with the application's task decorators and Micrometer. */
final class CallerContext {
    private static final boolean HAS_MICROMETER =
            ClassUtils.isPresent("io.micrometer.context.ContextSnapshotFactory", TaskDecorator.class.getClassLoader());
    private static final String DEFAULT_EXECUTOR = "taskExecutor";
    private static final String DECORATOR_FIELD = "taskDecorator";

    private final SingletonSupplier<List<TaskDecorator>> found;
    private final SkippedOperations failures = new SkippedOperations(
            System.getLogger(CallerContext.class.getName()),
            "a TaskDecorator has failed, so a cached method may lack its context",
            System::nanoTime);

    CallerContext(@Nullable BeanFactory beans) {
        found = SingletonSupplier.of(() -> find(beans));
    }

    private static List<TaskDecorator> find(@Nullable BeanFactory beans) {
        var all = new ArrayList<TaskDecorator>();
        if (beans != null) {
            beans.getBeanProvider(TaskDecorator.class).orderedStream().forEach(all::add);
            if (all.isEmpty() && ofDefaultExecutor(beans) instanceof TaskDecorator decorator) {
                all.add(decorator);
            }
        }
        if (HAS_MICROMETER && all.stream().noneMatch(ContextPropagatingTaskDecorator.class::isInstance)) {
            all.add(new ContextPropagatingTaskDecorator());
        }
        return all;
    }

    /** Finds the executor as {@code @Async} does. Spring's executors have no getter for their decorator. */
    private static @Nullable Object ofDefaultExecutor(BeanFactory beans) {
        Object executor = beans.getBeanProvider(TaskExecutor.class).getIfUnique();
        if (executor == null && beans.containsBean(DEFAULT_EXECUTOR)) {
            executor = beans.getBean(DEFAULT_EXECUTOR);
        }
        var fields = executor == null ? null : new DirectFieldAccessor(executor);
        return fields != null && fields.isReadableProperty(DECORATOR_FIELD)
                ? fields.getPropertyValue(DECORATOR_FIELD)
                : null;
    }

    private List<TaskDecorator> decorators() {
        try {
            return found.obtain();
        } catch (RuntimeException e) {
            failures.record(e);
            return List.of();
        }
    }

    boolean isEmpty() {
        return decorators().isEmpty();
    }

    /** Captures this thread's context. The returned executor runs a single task with it, and does not change threads. */
    Executor capture() {
        var next = new AtomicReference<Runnable>();
        Runnable chain = () -> Objects.requireNonNull(next.get()).run();
        for (var decorator : decorators()) {
            chain = decorated(decorator, chain);
        }
        var whole = chain;
        return task -> {
            next.set(task);
            whole.run();
        };
    }

    /** Many decorators fail for a caller without a context, such as a request. The task must still run. */
    private Runnable decorated(TaskDecorator decorator, Runnable task) {
        var begun = new AtomicBoolean();
        Runnable once = () -> {
            if (!begun.getAndSet(true)) {
                task.run();
            }
        };
        try {
            var decorated = decorator.decorate(once);
            return () -> {
                try {
                    decorated.run();
                } catch (RuntimeException e) {
                    failures.record(e);
                } finally {
                    once.run();
                }
            };
        } catch (RuntimeException e) {
            failures.record(e);
            return task;
        }
    }
}
