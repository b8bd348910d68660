package io.concord.it;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs test classes without their long tests, and writes a line for each result: the status, {@code Class#method}, and the failure.
 * {@link LastReleaseIT} starts it as a source file, so it can use no other class of this module.
 */
final class TestLauncher implements TestExecutionListener {
    private final List<String> results = Collections.synchronizedList(new ArrayList<>());

    /** Takes the file for the results, and then the names of the classes. */
    public static void main(String[] arguments) throws IOException {
        var listener = new TestLauncher();
        var classes = Stream.of(arguments).skip(1).filter(listener::loads).toList();
        LauncherFactory.create().execute(request(classes), listener);
        Files.write(Path.of(arguments[0]), listener.results);
        System.exit(0);
    }

    /** Reports a class that refers to a missing class as one failure, because it would end the discovery of all classes. */
    private boolean loads(String name) {
        try {
            LauncherFactory.create().discover(request(List.of(name)));
            return true;
        } catch (RuntimeException | LinkageError e) {
            add(name, TestExecutionResult.failed(e));
            return false;
        }
    }

    private static LauncherDiscoveryRequest request(List<String> classes) {
        return LauncherDiscoveryRequestBuilder.request()
                .selectors(classes.stream().map(DiscoverySelectors::selectClass).toList())
                .filters(TagFilter.excludeTags("long"))
                .build();
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (test.isTest() || result.getThrowable().isPresent()) {
            add(name(test), result);
        }
    }

    private static String name(TestIdentifier test) {
        var source = test.getSource().orElse(null);
        if (source instanceof MethodSource method) {
            return method.getClassName() + "#" + method.getMethodName();
        }
        return source instanceof ClassSource type ? type.getClassName() : test.getUniqueId();
    }

    private void add(String test, TestExecutionResult result) {
        result.getThrowable().ifPresent(failure -> failure.printStackTrace(System.out));
        var failure = result.getThrowable().map(Throwable::toString).orElse("").replaceAll("\\s+", " ");
        results.add(result.getStatus() + " " + test.substring(test.lastIndexOf('.') + 1) + " " + failure);
    }
}
