package io.concord.cli.dev.cluster;

import io.concord.cli.dev.keys.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.Properties;

/**
 * Identifies a process for later runs of the command. The pid alone is not enough, because the system may have reused it.
 *
 * @param pid the process id
 * @param started the start time, in a form that depends on the system; no other process with this pid has the same
 */
record ProcessRecord(long pid, String started) {
    /** Position of the start time in {@code /proc/PID/stat}, counted after the program name, which may contain blanks. */
    private static final int START_TICKS = 19;

    /** Returns the record of a process. If the process has already ended, its start time matches no later process. */
    static ProcessRecord of(ProcessHandle process) {
        return new ProcessRecord(process.pid(), startOf(process));
    }

    /** Reads a record. Returns empty if the file is missing or damaged. */
    static Optional<ProcessRecord> read(Path file) {
        var properties = new Properties();
        try (var reader = Files.newBufferedReader(file)) {
            properties.load(reader);
            return Optional.ofNullable(properties.getProperty("started"))
                    .map(started -> new ProcessRecord(Long.parseLong(properties.getProperty("pid", "")), started));
        } catch (IOException | RuntimeException unusable) {
            return Optional.empty();
        }
    }

    void write(Path file) {
        PrivateFiles.write(file, "pid=" + pid + "\nstarted=" + started + "\n");
    }

    /** Deletes the record of a process that was stopped on purpose. */
    static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw PrivateFiles.notWritable(file, e);
        }
    }

    /** Returns the recorded process if it still runs. */
    Optional<ProcessHandle> running() {
        return ProcessHandle.of(pid)
                .filter(ProcessRecord::isRunning)
                .filter(process -> started.equals(startOf(process)));
    }

    /**
     * Returns whether a process still runs. In a container whose first process does not reap its children, an ended process stays
     * as a zombie. Java reports a zombie as alive, but it has no command any more.
     */
    static boolean isRunning(ProcessHandle process) {
        return process.isAlive() && process.info().command().isPresent();
    }

    /**
     * Returns the start time. On Linux, this is the id of the boot and the time since then: the start instant that Java returns
     * is computed from the wall clock, and changes when the clock is corrected.
     */
    private static String startOf(ProcessHandle process) {
        try {
            var stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
            var ticks = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[START_TICKS];
            return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip() + "/" + ticks;
        } catch (IOException otherSystem) {
            return process.info().startInstant().orElse(Instant.EPOCH).toString();
        }
    }
}
