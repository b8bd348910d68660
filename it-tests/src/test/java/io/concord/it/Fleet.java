package io.concord.it;

import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.keys.TokenGroup;
import io.concord.it.fleet.Cost;
import io.concord.it.fleet.FleetApplication;
import io.concord.it.fleet.FleetApplication.Command;
import io.concord.it.versions.VersionHistory;
import io.concord.it.versions.VersionLog;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Twenty instances of {@link FleetApplication}. The healthy ones share a JVM, and each victim of faults has its own. */
final class Fleet implements AutoCloseable {
    private static final int HEALTHY = 17;
    private static final int VICTIMS = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Host host;
    private final String classPath;
    private final String databaseUrl;
    private final Random random;
    private final Path files = Files.createDirectories(Clusters.emptied("fleet-calls"));
    private final List<VersionLog> logs = new ArrayList<>();
    private final VersionHistory history = new VersionHistory();
    private final List<OtherJvm> victims = new ArrayList<>();
    private final OtherJvm healthy;

    /** Starts the healthy instances. {@link #recover} adds the victims. */
    Fleet(Host host, String classPath, String databaseUrl, Random random) throws IOException {
        this.host = host;
        this.classPath = classPath;
        this.databaseUrl = databaseUrl;
        this.random = random;
        healthy = start(HEALTHY);
    }

    private OtherJvm start(int instances) throws IOException {
        var calls = Files.createFile(files.resolve(logs.size() + ".txt"));
        logs.add(new VersionLog(calls));
        var endpoints = host.endpoints().stream().map(URI::toString).collect(Collectors.joining(","));
        return OtherJvm.start(
                OtherJvm.command(
                        classPath,
                        FleetApplication.class,
                        databaseUrl,
                        Integer.toString(instances),
                        Long.toString(random.nextLong()),
                        calls.toString()),
                Map.of("CONCORD_ENDPOINTS", endpoints, "CONCORD_TOKEN", host.token(TokenGroup.WRITER)));
    }

    void tellHealthy(Command command) throws IOException {
        healthy.execute(command.name());
    }

    /** Returns the victims in a random order. */
    List<OtherJvm> victims() {
        Collections.shuffle(victims, random);
        return List.copyOf(victims);
    }

    /** Waits until all instances have hits again. Replaces dead ones in turn, because starting JVMs would starve the others. */
    void recover() throws IOException {
        victims.removeIf(victim -> !victim.process().isAlive());
        awaitRecovery(Stream.concat(Stream.of(healthy), victims.stream()).toList());
        while (victims.size() < VICTIMS) {
            var replacement = start(1);
            victims.add(replacement);
            awaitRecovery(List.of(replacement));
        }
    }

    private static void awaitRecovery(List<OtherJvm> jvms) throws IOException {
        for (var jvm : jvms) {
            jvm.execute(Command.END_OF_FAULT.name());
        }
        for (var jvm : jvms) {
            await("the end of all requests, and a hit of each key")
                    .atMost(TIMEOUT)
                    .until(() -> Boolean.parseBoolean(jvm.execute(Command.HAS_RECOVERED.name())));
        }
    }

    /** Returns the highest costs of a healthy instance since the last call. */
    Map<Cost, Long> takeCosts() throws IOException {
        tellHealthy(Command.NOTE_LOSSES);
        tellHealthy(Command.NOTE_HEAP);
        var costs = new EnumMap<Cost, Long>(Cost.class);
        for (var cost : Cost.values()) {
            costs.put(cost, Long.valueOf(healthy.execute(cost.name())));
        }
        return costs;
    }

    /** Returns the calls of all instances so far, including dead ones. */
    VersionHistory history() throws IOException {
        for (var log : logs) {
            log.readInto(history);
        }
        return history;
    }

    @Override
    public void close() {
        healthy.close();
        victims.forEach(OtherJvm::close);
    }
}
