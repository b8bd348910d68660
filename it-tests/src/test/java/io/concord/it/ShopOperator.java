package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.keys.TokenGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;

/** An operator who changes a property and a feature flag of the application {@code shop} by commands. */
public final class ShopOperator implements AutoCloseable {
    /** The name of the flag. */
    public static final String FLAG = "new-dashboard";

    private static final String GREETING = "config/shop/greeting";
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int CHANGES_MAX = 10;

    private final Shell shell;
    private boolean isOn;

    public ShopOperator(Host host) {
        shell = Shell.of(host, TokenGroup.WRITER);
    }

    /** Runs a command, which may take long on a busy machine. */
    private void run(String... command) {
        var arguments = new ArrayList<>(List.of(command));
        arguments.addAll(List.of("--timeout", "60s"));
        var ended = shell.concord(arguments.toArray(String[]::new));
        assertThat(ended.exitCode()).as(ended.err()).isZero();
    }

    /** Sets the property {@code greeting}, and returns it. */
    public String greet(String greeting) {
        run("put", GREETING, greeting);
        return greeting;
    }

    /** Switches the flag on, or off if it is on. Returns its new value as text. */
    public String switchFlag() {
        isOn = !isOn;
        run("flag", "set", FLAG, isOn ? "on" : "off");
        return Boolean.toString(isOn);
    }

    /** Requires that instances, which return their greeting, follow a change within a second. */
    public void requireGreetingFollowed(List<Callable<String>> instances) {
        requireFollowed(number -> greet("greeting " + number), instances);
    }

    /** Requires that instances, which return the value of the flag, follow a change within a second. */
    public void requireFlagFollowed(List<Callable<String>> instances) {
        requireFollowed(number -> switchFlag(), instances);
    }

    /**
     * Makes changes until all instances have followed one within a second, its command included. A busy machine delays some changes,
     * but a defect delays all.
     */
    private static void requireFollowed(IntFunction<String> change, List<Callable<String>> instances) {
        var times = new ArrayList<Duration>();
        do {
            assertThat(times).as("times until all instances had a change").hasSizeLessThan(CHANGES_MAX);
            var begin = System.nanoTime();
            var value = change.apply(times.size());
            for (var instance : instances) {
                await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(10)).until(instance, value::equals);
            }
            times.add(Duration.ofNanos(System.nanoTime() - begin));
        } while (times.get(times.size() - 1).compareTo(SECOND) > 0);
    }

    /** Deletes the property and the flag. */
    @Override
    public void close() {
        run("delete", GREETING);
        run("delete", "flags/" + FLAG);
    }
}
