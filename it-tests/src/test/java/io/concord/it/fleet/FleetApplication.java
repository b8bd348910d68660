package io.concord.it.fleet;

import com.zaxxer.hikari.HikariDataSource;
import io.concord.it.OtherJvm;
import io.concord.it.fleet.Instance.Commit;
import io.concord.it.versions.Loops;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A JVM with instances that read all the time. A line of its input is a {@link Command}, or a {@link Cost} to report and reset. */
public final class FleetApplication {
    public static final String SCHEMA = "create table versions (id int primary key, version bigint);"
            + " insert into versions select id, 0 from generate_series(0, " + Keys.ALL + ") id";

    /** The length of a cut, and the time that a writer then gets to resend its evictions. */
    public static final Duration EXCUSE = Duration.ofSeconds(14);

    /** As many as Tomcat has. */
    private static final int REQUEST_THREADS = 200;

    /** PostgreSQL accepts 100 connections from the whole fleet. */
    private static final int POOL_SIZE = 3;

    private static final int BURST_WRITES = 40;

    /** A writer is busy for a second after nine commits with short gaps. */
    private static final int BUSY_COMMITS = 12;

    private static final int PUBLISHERS = 2;
    private static final Duration PAUSE_MAX = Duration.ofMillis(400);
    private static final Duration PROBE_PAUSE_MAX = Duration.ofMillis(60);
    private static final Duration OWN_KEY_PAUSE_MAX = Duration.ofSeconds(1);

    /** Each command is answered with whether the JVM has recovered since {@link #END_OF_FAULT}. */
    public enum Command {
        /** Starts five writes a second, which never stop. */
        WRITE,
        /** Starts frequent reads of the victims' keys, which never stop. */
        PROBE,
        /** Changes a victim's keys with each kind of commit, at least once a second, until the end of the fault. */
        WRITE_OWN_KEYS,
        /** Allows stale values of this JVM's writes for the time {@link FleetApplication#EXCUSE}. */
        EXCUSE_WRITES,
        /** Sends a clear, more transactions than a pool has connections, and many other writes at once. */
        BURST,
        /** Commits so often that the transactions share a write intent, until the end of the fault. */
        BE_BUSY,
        /** Puts large values under one key, until the end of the fault. */
        PUBLISH,
        DIE_IN_COMMIT,
        END_OF_FAULT,
        /** Only asks whether all earlier requests have ended, and each watched key has had a hit. */
        HAS_RECOVERED,
        NOTE_LOSSES,
        NOTE_HEAP
    }

    private final Costs costs = new Costs();
    private final Loops loops = new Loops();
    private final ExecutorService requests = Executors.newFixedThreadPool(REQUEST_THREADS);
    private final Set<CompletableFuture<?>> running = ConcurrentHashMap.newKeySet();
    private final List<Instance> instances;
    private final List<Reader> readers;
    private final Random random;
    private volatile long faultEndedNanos = System.nanoTime();
    private List<CompletableFuture<?>> requestsOfFault = List.of();
    private long firstHeapBytes;

    private FleetApplication(String url, List<OnUnavailable> settings, long seed, PrintStream calls) {
        random = new Random(seed);
        // A single instance can become a busy writer, whose commits must not wait for connections.
        int poolSize = settings.size() == 1 ? BUSY_COMMITS : POOL_SIZE;
        instances = settings.stream()
                .map(setting -> new Instance(pool(url, poolSize), setting, costs, calls::println))
                .toList();
        readers =
                instances.stream().map(instance -> new Reader(instance, costs)).toList();
    }

    private static HikariDataSource pool(String url, int size) {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(size);
        return pool;
    }

    /** Takes the JDBC URL, the settings of the instances, a seed, and the file for the calls. Stops in order when its input ends. */
    public static void main(String[] arguments) throws IOException {
        var settings = Stream.of(arguments[1].split(",", -1))
                .map(OnUnavailable::valueOf)
                .toList();
        try (var calls = new PrintStream(arguments[3], StandardCharsets.US_ASCII)) {
            new FleetApplication(arguments[0], settings, Long.parseLong(arguments[2]), calls).run();
        }
    }

    private void run() throws IOException {
        readers.forEach(reader -> loops.repeat(PAUSE_MAX, costs.notingFailure(reader::readNext)));
        OtherJvm.answer(this::answer);
        loops.close();
        requests.shutdownNow();
        instances.forEach(Instance::close);
    }

    private String answer(String line) {
        if (Stream.of(Cost.values()).anyMatch(cost -> cost.name().equals(line))) {
            return Long.toString(costs.take(Cost.valueOf(line)));
        }
        execute(Command.valueOf(line), instances.get(0));
        return Boolean.toString(requestsOfFault.stream().allMatch(CompletableFuture::isDone)
                && readers.stream().allMatch(reader -> reader.hasHitEachKeySince(faultEndedNanos)));
    }

    private void execute(Command command, Instance first) {
        switch (command) {
            case WRITE ->
                loops.repeat(PAUSE_MAX, () -> {
                    int key = random.nextInt(3) == 0 ? random.nextInt(Keys.CHANGING) : keyOfBurst();
                    request(() -> writeAndRead(any(instances), key, any(List.of(Commit.values()))));
                    request(first::queryWithoutCache);
                });
            case PROBE -> loops.repeat(PROBE_PAUSE_MAX, costs.notingFailure(this::readKeysOfVictims));
            case WRITE_OWN_KEYS -> {
                for (var commit : Commit.values()) {
                    request(duringFault(OWN_KEY_PAUSE_MAX, () -> first.writeOwnKey(commit)));
                }
            }
            case EXCUSE_WRITES -> first.excuseWrites(EXCUSE);
            case BURST -> {
                request(first::clearPages);
                request(POOL_SIZE + 1, () -> writeAndRead(first, keyOfBurst(), Commit.BY_CALLER));
                request(BURST_WRITES, () -> writeAndRead(instances.get(1), keyOfBurst(), Commit.AUTOMATIC));
            }
            case BE_BUSY -> {
                Runnable commit = () -> first.write(keyOfBurst(), Commit.BY_METHOD);
                request(duringFault(
                        PAUSE_MAX, () -> request(BUSY_COMMITS, commit).join()));
            }
            case PUBLISH -> request(PUBLISHERS, duringFault(PAUSE_MAX.dividedBy(2), first::publishPage));
            case DIE_IN_COMMIT -> request(first::dieInCommit);
            case END_OF_FAULT -> {
                faultEndedNanos = System.nanoTime();
                requestsOfFault = List.copyOf(running);
            }
            case HAS_RECOVERED -> {}
            case NOTE_LOSSES -> readers.forEach(Reader::noteLosses);
            case NOTE_HEAP -> noteHeap();
        }
    }

    /** One instance does all these reads, so that it has a value before almost every write. */
    private void readKeysOfVictims() {
        IntStream.range(Keys.FIRST_OF_VICTIMS, Keys.ALL).forEach(instances.get(instances.size() - 1)::read);
    }

    /** The second read finds even a value that is stale only for a moment. */
    private void writeAndRead(Instance writer, int key, Commit commit) {
        var reader = any(instances);
        reader.read(key);
        writer.write(key, commit);
        reader.read(key);
    }

    private Runnable duringFault(Duration pauseMax, Runnable step) {
        long endOfEarlierFault = faultEndedNanos;
        return () -> {
            while (faultEndedNanos == endOfEarlierFault && !requests.isShutdown()) {
                step.run();
                Loops.pause(pauseMax);
            }
        };
    }

    private CompletableFuture<?> request(int times, Runnable call) {
        return CompletableFuture.allOf(
                Stream.generate(() -> request(call)).limit(times).toArray(CompletableFuture<?>[]::new));
    }

    /** Does not wait, because users keep sending requests to an application that hangs. */
    private CompletableFuture<?> request(Runnable call) {
        var request = CompletableFuture.runAsync(costs.notingFailure(call), requests);
        running.add(request);
        return request.thenRun(() -> running.remove(request));
    }

    private void noteHeap() {
        var memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        long bytes = memory.getHeapMemoryUsage().getUsed();
        firstHeapBytes = firstHeapBytes == 0 ? bytes : firstHeapBytes;
        costs.note(Cost.HEAP_GROWTH_MEGABYTES, (bytes - firstHeapBytes) / 1_000_000);
    }

    private int keyOfBurst() {
        return random.nextInt(Keys.FIRST_OF_BURSTS, Keys.FIRST_OF_VICTIMS);
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
