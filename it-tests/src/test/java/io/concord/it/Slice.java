package io.concord.it;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Selects the part of the long tests that one run of CI has time for. {@code slice.minutes} sets how long further test classes
 * may start; with 0 all of them run. {@link SliceOrder} decides which ones come first.
 */
public final class Slice implements ClassOrderer, ExecutionCondition {
    private static final int NEWEST_COMMITS = 20;

    private final Duration limit = Duration.ofMinutes(Long.getLong("slice.minutes", 0));

    /** Sorts the classes by their {@code @Order} if all of them run. */
    @Override
    public void orderClasses(ClassOrdererContext context) {
        if (limit.isZero()) {
            new ClassOrderer.OrderAnnotation().orderClasses(context);
        } else {
            var changed = git("log", "-n", Integer.toString(NEWEST_COMMITS), "--format=", "--name-only");
            var order = SliceOrder.of(
                    context.getClassDescriptors().stream().map(Slice::name).toList(),
                    changed,
                    System.getProperty("random.seed", "1"));
            context.getClassDescriptors()
                    .sort((a, b) -> Integer.compare(order.indexOf(name(a)), order.indexOf(name(b))));
        }
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return evaluate(
                limit,
                Duration.ofMillis(ManagementFactory.getRuntimeMXBean().getUptime()),
                context.getTestMethod().isEmpty());
    }

    static ConditionEvaluationResult evaluate(Duration limit, Duration elapsed, boolean isClass) {
        return isClass && !limit.isZero() && elapsed.compareTo(limit) > 0
                ? ConditionEvaluationResult.disabled("left to the slices of other commits")
                : ConditionEvaluationResult.enabled("part of this slice");
    }

    private static String name(ClassDescriptor descriptor) {
        return descriptor.getTestClass().getSimpleName();
    }

    private static List<String> git(String... arguments) {
        var command = new ArrayList<>(List.of("git"));
        command.addAll(List.of(arguments));
        try {
            var process = new ProcessBuilder(command)
                    .directory(Path.of(".").toFile())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            var lines = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            if (process.waitFor() != 0) {
                throw new IllegalStateException(String.join(" ", command) + " failed; a slice needs the git history");
            }
            return lines;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
