package io.concord.it.fleet;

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
import java.util.stream.Stream;

/** A JVM with instances that read all the time. A line of its input is a {@link Command}, or a {@link Cost} to report and reset. */
public final class FleetApplication {
    public static final String SCHEMA = "create table versions (id int primary key, version bigint);"
            + " insert into versions select id, 0 from generate_series(0, " + Keys.ALL + ") id";

    /** As many as Tomcat has. */
    private static final int REQUEST_THREADS = 200;

    /** PostgreSQL accepts 100 connections from the whole fleet. */
    private static final int POOL_SIZE = 3;

    private static final int BURST_WRITES = 40;

    /** A writer is busy for a second after nine commits with short gaps. */
    private static final int BUSY_COMMITS = 12;

    private static final int PUBLISHERS = 2;
    private static final Duration PAUSE_MAX = Duration.ofMillis(400);

    /** Each command is answered with whether the JVM has recovered since {@link #END_OF_FAULT}. */
    public enum Command {
        /** Starts five writes a second, which never stop. */
        WRITE,
        /** Sends a clear, more transactions than a pool has connections, and many other writes at once. */
        BURST,
        /** Commits so often that the transactions share an announcement, until the end of the fault. */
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

    private FleetApplication(String url, int size, long seed, PrintStream calls) {
        random = new Random(seed);
        // A single instance can become a busy writer, whose commits must not wait for connections.
        int poolSize = size == 1 ? BUSY_COMMITS : POOL_SIZE;
        instances = Stream.generate(() -> new Instance(url, poolSize, costs, calls::println))
                .limit(size)
                .toList();
        readers =
                instances.stream().map(instance -> new Reader(instance, costs)).toList();
    }

    /** Takes the JDBC URL, the number of instances, a seed, and the file for the calls. Stops in order when its input ends. */
    public static void main(String[] arguments) throws IOException {
        try (var calls = new PrintStream(arguments[3], StandardCharsets.US_ASCII)) {
            new FleetApplication(arguments[0], Integer.parseInt(arguments[1]), Long.parseLong(arguments[2]), calls)
                    .run();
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
        return random.nextInt(Keys.FIRST_OF_BURSTS, Keys.ALL);
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
