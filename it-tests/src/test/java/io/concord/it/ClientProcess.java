package io.concord.it;

import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.keys.TokenGroup;
import io.concord.it.cache.LossyProxy;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A client in a process of its own, which can be paused, killed and cut off from the cluster. Its steps go to a file,
 * which outlives it.
 */
final class ClientProcess implements AutoCloseable {
    private static final int LOSE_ONE_IN = 1_000;
    private static final int LINE_BYTES_MAX = 200;
    private static final long END_SECONDS = 60;

    private final Process process;
    private final Path steps;
    private final List<LossyProxy> proxies;

    private ClientProcess(Process process, Path steps, List<LossyProxy> proxies) {
        this.process = process;
        this.steps = steps;
        this.proxies = proxies;
    }

    /**
     * Starts a caller.
     *
     * @param steps the file for its steps
     * @param arguments of the main class, which prints its steps and ends with its input
     */
    static ClientProcess start(Host host, Class<?> main, Path steps, String... arguments) throws IOException {
        return start(host, OtherJvm.command(OtherJvm.CLASS_PATH, main, arguments), steps);
    }

    static ClientProcess start(Host host, List<String> command, Path steps) throws IOException {
        var proxies = new ArrayList<LossyProxy>();
        for (var endpoint : host.endpoints()) {
            proxies.add(LossyProxy.open(endpoint.getPort(), LOSE_ONE_IN, steps.hashCode()));
        }
        var builder = builder(command, steps);
        var endpoints = proxies.stream()
                .map(proxy -> "http://127.0.0.1:" + proxy.port())
                .collect(Collectors.joining(","));
        builder.environment().put("CONCORD_ENDPOINTS", endpoints);
        builder.environment().put("CONCORD_TOKEN", host.token(TokenGroup.WRITER));
        return new ClientProcess(builder.start(), steps, proxies);
    }

    /** Starts a caller that has its own settings, in this working directory. It cannot be cut off. */
    static ClientProcess startIn(Path directory, List<String> command, Path steps) throws IOException {
        return new ClientProcess(
                builder(command, steps).directory(directory.toFile()).start(), steps, List.of());
    }

    private static ProcessBuilder builder(List<String> command, Path steps) {
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .redirectOutput(steps.toFile());
    }

    /** Pauses the process, and waits until each of its threads has stopped. On a busy machine they go on for a moment. */
    void pause() {
        Pauses.signal("-STOP", process.pid());
        await().ignoreExceptions().pollInterval(Duration.ofMillis(1)).until(this::isStopped);
    }

    private boolean isStopped() throws IOException {
        try (var threads = Files.list(Path.of("/proc", Long.toString(process.pid()), "task"))) {
            for (var thread : threads.toList()) {
                if (!Files.readString(thread.resolve("stat")).contains(") T ")) {
                    return false;
                }
            }
        }
        return true;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    void resume() {
        Pauses.signal("-CONT", process.pid());
    }

    void cutOff() {
        proxies.forEach(LossyProxy::cut);
    }

    void reconnect() {
        proxies.forEach(LossyProxy::mend);
    }

    /** Returns the line of the last step; empty if there is none. */
    String lastStep() throws IOException {
        try (var file = new RandomAccessFile(steps.toFile(), "r")) {
            var end = new byte[(int) Math.min(file.length(), LINE_BYTES_MAX)];
            file.seek(file.length() - end.length);
            file.readFully(end);
            return new String(end, StandardCharsets.US_ASCII).lines().reduce("", (before, last) -> last);
        }
    }

    /** Lets the caller complete its work, and waits for its end. Fails if it hangs or has failed. */
    void finish() throws IOException, InterruptedException {
        process.getOutputStream().close();
        if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
            throw new AssertionError("a caller hangs or has failed after " + lastStep());
        }
    }

    /** Kills the process. */
    @Override
    public void close() throws IOException {
        process.destroyForcibly();
        for (var proxy : proxies) {
            proxy.close();
        }
    }
}
