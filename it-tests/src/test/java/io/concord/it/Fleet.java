package io.concord.it;

import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.keys.TokenGroup;
import io.concord.it.fleet.Cost;
import io.concord.it.fleet.FleetApplication;
import io.concord.it.fleet.FleetApplication.Command;
import io.concord.it.fleet.OnUnavailable;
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
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Twenty instances of {@link FleetApplication}. The healthy ones share a JVM, and each victim of faults has its own. */
final class Fleet implements AutoCloseable {
    private static final int HEALTHY = 17;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** The part of a victim in the faults that strike several of them. */
    enum Role {
        READER,
        MISS_WRITER,
        ROLLBACK_WRITER
    }

    private final Host host;
    private final String classPath;
    private final String databaseUrl;
    private final Random random;
    private final Path files = Files.createDirectories(Clusters.emptied("fleet-calls"));
    private final List<VersionLog> logs = new ArrayList<>();
    private final VersionHistory history = new VersionHistory();
    private final Map<Role, FleetVictim> victims = new EnumMap<>(Role.class);
    private final List<FleetVictim> everStarted = new ArrayList<>();
    private final OtherJvm healthy;

    /** Starts the healthy instances, every fourth with {@code rollback}. {@link #recover} adds the victims. */
    Fleet(Host host, String classPath, String databaseUrl, Random random) throws IOException {
        this.host = host;
        this.classPath = classPath;
        this.databaseUrl = databaseUrl;
        this.random = random;
        var settings = IntStream.rangeClosed(1, HEALTHY)
                .mapToObj(number -> number % 4 == 0 ? OnUnavailable.ROLLBACK : OnUnavailable.MISS)
                .toList();
        healthy = start(settings, host.endpoints());
    }

    private OtherJvm start(List<OnUnavailable> settings, List<URI> members) throws IOException {
        var calls = Files.createFile(files.resolve(logs.size() + ".txt"));
        logs.add(new VersionLog(calls));
        var endpoints = members.stream().map(URI::toString).collect(Collectors.joining(","));
        var command = OtherJvm.command(
                classPath,
                FleetApplication.class,
                databaseUrl,
                settings.stream().map(OnUnavailable::name).collect(Collectors.joining(",")),
                Long.toString(random.nextLong()),
                calls.toString());
        // Up to 17 instances share this heap. A smaller one stops them all for collections, which then count as their
        // waits.
        command.add(command.indexOf("-cp"), "-Xmx768m");
        return OtherJvm.start(
                command, Map.of("CONCORD_ENDPOINTS", endpoints, "CONCORD_TOKEN", host.token(TokenGroup.WRITER)));
    }

    void tellHealthy(Command command) throws IOException {
        healthy.execute(command.name());
    }

    /** Returns the victims in a random order. */
    List<FleetVictim> victims() {
        var all = new ArrayList<>(victims.values());
        Collections.shuffle(all, random);
        return all;
    }

    FleetVictim victim(Role role) {
        return Objects.requireNonNull(victims.get(role));
    }

    List<FleetVictim> writers() {
        return List.of(victim(Role.MISS_WRITER), victim(Role.ROLLBACK_WRITER));
    }

    long writersVanishedBetween(long fromNanos, long toNanos) {
        return everStarted.stream()
                .flatMapToLong(victim -> victim.vanishedAsWriterNanos().stream())
                .filter(nanos -> fromNanos <= nanos && nanos <= toNanos)
                .count();
    }

    /** Waits until all instances have hits again. Replaces dead ones in turn, because starting JVMs would starve the others. */
    void recover() throws IOException {
        victims.values().removeIf(victim -> !victim.isAlive());
        awaitRecovery(Stream.concat(Stream.of(healthy), jvmsOfVictims()).toList());
        for (var role : Role.values()) {
            if (!victims.containsKey(role)) {
                startVictim(role);
            }
        }
    }

    private void startVictim(Role role) throws IOException {
        var setting = role == Role.ROLLBACK_WRITER ? OnUnavailable.ROLLBACK : OnUnavailable.MISS;
        var gateway = new FleetGateway(host.endpoints());
        var victim = new FleetVictim(start(List.of(setting), gateway.endpoints()), gateway);
        victims.put(role, victim);
        everStarted.add(victim);
        awaitRecovery(List.of(victim.jvm));
    }

    private Stream<OtherJvm> jvmsOfVictims() {
        return victims.values().stream().map(victim -> victim.jvm);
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
        return takeHighest(List.of(healthy));
    }

    /** Returns the highest costs of a living victim since the last call, without its losses and heap. */
    Map<Cost, Long> takeCostsOfVictims() throws IOException {
        var costs = takeHighest(jvmsOfVictims().toList());
        List.of(Cost.CLEARS, Cost.LOST_VALUES, Cost.HEAP_GROWTH_MEGABYTES).forEach(costs::remove);
        return costs;
    }

    private static Map<Cost, Long> takeHighest(List<OtherJvm> jvms) throws IOException {
        var costs = new EnumMap<Cost, Long>(Cost.class);
        for (var jvm : jvms) {
            for (var cost : Cost.values()) {
                costs.merge(cost, Long.valueOf(jvm.execute(cost.name())), Math::max);
            }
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
    public void close() throws IOException {
        healthy.close();
        for (var victim : everStarted) {
            victim.close();
        }
    }
}
