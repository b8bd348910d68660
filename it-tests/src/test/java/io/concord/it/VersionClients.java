package io.concord.it;

import static org.awaitility.Awaitility.await;

import io.concord.it.versions.VersionCall;
import io.concord.it.versions.VersionHistory;
import io.concord.it.versions.VersionLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Numbered client processes, and the history of their calls. It includes the calls of killed processes. */
final class VersionClients implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** Longer than the first rest of a late client. */
    private static final Duration REST_MAX = Duration.ofSeconds(15);

    private final Starter starter;
    private final Class<?> main;
    private final Path files;
    private final VersionHistory history = new VersionHistory();
    private final Map<Integer, Running> running = new HashMap<>();
    private final List<VersionLog> logs = new ArrayList<>();

    private record Running(ClientProcess process, VersionLog log, List<String> command) {}

    /** Starts a process whose output goes to a file. */
    interface Starter {
        ClientProcess start(List<String> command, Path steps) throws IOException;
    }

    VersionClients(Host host, Class<?> main, String directory) throws IOException {
        this((command, steps) -> ClientProcess.start(host, command, steps), main, directory);
    }

    VersionClients(Starter starter, Class<?> main, String directory) throws IOException {
        this.starter = starter;
        this.main = main;
        this.files = Files.createDirectories(Clusters.emptied(directory));
    }

    /** Starts a process, after killing an earlier one with this number. */
    void start(int number, String... arguments) throws IOException {
        startWith(OtherJvm.CLASS_PATH, number, arguments);
    }

    void startWith(String classPath, int number, String... arguments) throws IOException {
        run(number, OtherJvm.command(classPath, main, arguments));
    }

    private void run(int number, List<String> command) throws IOException {
        kill(number);
        var file = files.resolve(logs.size() + ".txt");
        var log = new VersionLog(file);
        running.put(number, new Running(starter.start(command, file), log, command));
        logs.add(log);
    }

    void kill(int number) throws IOException {
        var client = running.remove(number);
        if (client != null) {
            client.process().close();
        }
    }

    ClientProcess process(int number) {
        return Objects.requireNonNull(running.get(number)).process();
    }

    long hits(int number) {
        return Objects.requireNonNull(running.get(number)).log().hits();
    }

    long hits() {
        return logs.stream().mapToLong(VersionLog::hits).sum();
    }

    VersionHistory history() {
        return history;
    }

    /** Waits until each of the first keys has been written that many more times. */
    void awaitWrites(int keys, int more) throws IOException {
        awaitWrites(keys, key -> true, more);
    }

    void awaitWrites(int keys, IntPredicate awaited, int more) throws IOException {
        read();
        var before = IntStream.range(0, keys).mapToLong(history::writes).toArray();
        awaitUntil(
                more + " writes of each key",
                () -> IntStream.range(0, keys)
                        .filter(awaited)
                        .allMatch(key -> history.writes(key) >= before[key] + more));
    }

    /** Waits for more hits of a client. Replaces one that rests for long: after several faults, that can take minutes. */
    void awaitHits(int number, int more) throws IOException {
        read();
        long before = hits(number);
        long since = System.nanoTime();
        awaitUntil("hits", () -> hits(number) >= before + more || System.nanoTime() - since > REST_MAX.toNanos());
        if (hits(number) < before + more) {
            run(number, Objects.requireNonNull(running.get(number)).command());
            awaitUntil("hits of a new client", () -> hits(number) >= more);
        }
    }

    /** Waits for more hits of each running client, and replaces none. */
    void awaitHitsOfAll(int more) throws IOException {
        read();
        var before = running.keySet().stream().collect(Collectors.toMap(number -> number, number -> hits(number)));
        before.forEach((number, hits) -> awaitUntil("hits of client " + number, () -> hits(number) >= hits + more));
    }

    /** Reads the output of the processes until a condition holds. */
    void awaitUntil(String name, BooleanSupplier condition) {
        await(name)
                .atMost(TIMEOUT)
                .pollInSameThread()
                .failFast(
                        "a client has failed",
                        () -> running.values().stream()
                                .anyMatch(client -> !client.process().isAlive()))
                .until(() -> {
                    read();
                    return condition.getAsBoolean();
                });
    }

    /** Stops all processes in an orderly way, and completes the history. */
    void finish() throws IOException, InterruptedException {
        for (var client : running.values()) {
            client.process().finish();
        }
        read();
        System.out.printf(
                "%s: %d calls, %d hits, %d writes%n",
                files, history.size(), hits(), history.count(VersionCall.Kind.WRITTEN));
    }

    /** Adds the new output of all processes to the history. */
    void read() throws IOException {
        for (var log : logs) {
            log.readInto(history);
        }
    }

    @Override
    public void close() throws IOException {
        for (var client : running.values()) {
            client.process().close();
        }
    }
}
