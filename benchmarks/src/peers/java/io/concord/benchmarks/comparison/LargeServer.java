package io.concord.benchmarks.comparison;

import io.concord.benchmarks.comparison.Machine.Child;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.springframework.util.FileSystemUtils;

/** One server of {@link LargeComparison}, with its process and its data directory. */
abstract class LargeServer {
    static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final Duration QUIET = Duration.ofSeconds(5);

    final Machine machine;
    final Path data;
    final Child child;
    final ProcessUsage usage;
    final Disk disk;

    LargeServer(Machine machine, String name, ProcessBuilder command) throws IOException {
        this.machine = machine;
        this.data = Files.createDirectories(machine.path(name));
        this.child = machine.start(newLog(machine, name), command);
        this.usage = new ProcessUsage(child.process().pid());
        this.disk = new Disk(data);
    }

    abstract Dataset.Writer writer();

    /** Deletes all entries, and returns the writer of a cache that may use all the memory. */
    abstract Dataset.Writer becomeCache() throws Exception;

    abstract long entries();

    /** Returns the memory that the server counts against its limit. */
    abstract double countedBytes();

    abstract double liveBytes() throws Exception;

    /** Returns a text that changes with each snapshot. */
    abstract String lastSnapshot();

    abstract boolean isWritingSnapshot();

    /** Requests a snapshot and waits for it. */
    abstract void snapshot() throws Exception;

    /** Returns the processor time for all snapshots so far. */
    abstract double backgroundSeconds() throws IOException;

    abstract void backUp(Path file) throws Exception;

    /** Waits until the server has neither written a snapshot nor deleted a file for some seconds. */
    void settle() throws InterruptedException {
        var lastBytes = new AtomicLong();
        var busyNanos = new AtomicLong(System.nanoTime());
        child.await(TIMEOUT, () -> {
            long bytes = usage.diskBytes(data);
            if (bytes < lastBytes.getAndSet(bytes) || isWritingSnapshot()) {
                busyNanos.set(System.nanoTime());
            }
            return System.nanoTime() - busyNanos.get() > QUIET.toNanos();
        });
    }

    void kill() throws InterruptedException {
        child.process().destroyForcibly().waitFor();
    }

    /** Kills the server and deletes its data. */
    void destroy() throws IOException, InterruptedException {
        kill();
        FileSystemUtils.deleteRecursively(data);
    }

    /** Runs a command and returns its output. Throws if it fails. */
    String run(ProcessBuilder command) throws IOException, InterruptedException {
        var running = machine.start(newLog(machine, "command"), command);
        if (running.process().waitFor() != 0) {
            throw new IllegalStateException(command.command() + " failed:\n" + running.output());
        }
        return running.output();
    }

    /** Returns the number at the end of the first line that begins with a pattern. */
    static double figure(String lines, String pattern) {
        return Pattern.compile("(?m)^" + pattern + "\\b.*[ :](\\S+)$")
                .matcher(lines)
                .results()
                .mapToDouble(line -> Double.parseDouble(line.group(1)))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the server does not report " + pattern));
    }

    private static Path newLog(Machine machine, String name) throws IOException {
        return machine.keptLogs().resolve(name + "-" + System.currentTimeMillis() + ".log");
    }
}
