package io.concord.benchmarks.comparison;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;

/** The resources that a process has used, as Linux reports them in {@code /proc}. */
record ProcessUsage(long pid) {
    private static final double TICKS_PER_SECOND = 100;
    private static final int OWN_TIME_FIELD = 14;
    private static final int CHILDREN_TIME_FIELD = 16;

    /** Includes the children that have ended. */
    double processorSeconds() throws IOException {
        return seconds(Files.readString(path("stat")), OWN_TIME_FIELD) + childrenSeconds();
    }

    double childrenSeconds() throws IOException {
        return seconds(Files.readString(path("stat")), CHILDREN_TIME_FIELD);
    }

    /** Returns the processor time of the live threads whose names have a prefix. Linux keeps 15 characters of a name. */
    double threadSeconds(String prefix) {
        return list(path("task").toFile())
                .mapToDouble(thread -> {
                    try {
                        var stat = Files.readString(thread.toPath().resolve("stat"));
                        return stat.contains("(" + prefix) ? seconds(stat, OWN_TIME_FIELD) : 0;
                    } catch (IOException threadHasEnded) {
                        return 0;
                    }
                })
                .sum();
    }

    /** Returns the size of a directory, and of the deleted files that the process keeps open. */
    long diskBytes(Path directory) {
        return size(directory.toFile())
                + list(path("fd").toFile())
                        .filter(ProcessUsage::isDeleted)
                        .mapToLong(File::length)
                        .sum();
    }

    /** Unlike {@link Files#list}, accepts a directory that has just been deleted. */
    static Stream<File> list(File directory) {
        return Stream.ofNullable(directory.listFiles()).flatMap(Arrays::stream);
    }

    private static long size(File file) {
        return file.isFile()
                ? file.length()
                : list(file).mapToLong(ProcessUsage::size).sum();
    }

    private static boolean isDeleted(File descriptor) {
        try {
            return Files.readSymbolicLink(descriptor.toPath()).toString().endsWith(" (deleted)");
        } catch (IOException closed) {
            return false;
        }
    }

    /** Adds the user's time in a field of proc(5) and the system's time in the next. Field 2, the name, may have blanks. */
    private static double seconds(String stat, int field) {
        var fromThird = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(fromThird[field - 3]) + Long.parseLong(fromThird[field - 2])) / TICKS_PER_SECOND;
    }

    private Path path(String name) {
        return Path.of("/proc/" + pid, name);
    }
}
