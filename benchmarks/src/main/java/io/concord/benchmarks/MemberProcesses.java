package io.concord.benchmarks;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** The members on this machine that {@code benchmark.pids} names. */
final class MemberProcesses {
    private final List<ProcessHandle> members = members();

    private static List<ProcessHandle> members() {
        var pids = System.getProperty("benchmark.pids", "");
        if (!pids.matches("[0-9]+(,[0-9]+)*")) {
            throw new IllegalArgumentException(
                    "benchmark.pids is '" + pids + "'; set it to the process ids of the members, such as 101,102,103");
        }
        return Arrays.stream(pids.split(","))
                .map(pid -> ProcessHandle.of(Long.parseLong(pid))
                        .orElseThrow(() ->
                                new IllegalArgumentException("benchmark.pids has " + pid + ", which is not running")))
                .toList();
    }

    /** Waits, and returns how many cores the members have used meanwhile. */
    double coresDuring(Duration time) throws InterruptedException {
        long before = processorNanos();
        Thread.sleep(time.toMillis());
        return (double) (processorNanos() - before) / time.toNanos();
    }

    private long processorNanos() {
        return members.stream()
                .mapToLong(
                        member -> member.info().totalCpuDuration().orElseThrow().toNanos())
                .sum();
    }
}
