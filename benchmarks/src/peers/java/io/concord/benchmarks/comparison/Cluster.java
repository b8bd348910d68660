package io.concord.benchmarks.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The running servers of one product, with their ports for clients. */
record Cluster(List<Integer> ports, List<ProcessHandle> members) {
    /** Returns the addresses, separated by commas, each after a prefix such as {@code http://}. */
    String addresses(String prefix) {
        return ports.stream().map(port -> prefix + Machine.HOST + ":" + port).collect(Collectors.joining(","));
    }

    /** Returns the same servers behind a delayed network. */
    Cluster delayed(Machine machine, Duration roundTrip) throws IOException {
        var links = new ArrayList<Integer>();
        for (int port : ports) {
            links.add(DelayedLink.open(machine, port, roundTrip));
        }
        return new Cluster(links, members);
    }

    /** Returns the processor time that all members have used so far. */
    long processorMillis() {
        return members.stream()
                .mapToLong(
                        member -> member.info().totalCpuDuration().orElseThrow().toMillis())
                .sum();
    }

    /** Returns the mean resident memory of a member, as Linux reports it. */
    double residentMegabytes() throws IOException {
        long kilobytes = 0;
        for (var member : members) {
            var status = Files.readString(Path.of("/proc/" + member.pid(), "status"));
            kilobytes += Long.parseLong(status.replaceFirst("(?s).*VmRSS:\\s*(\\d+).*", "$1"));
        }
        return kilobytes / 1024.0 / members.size();
    }
}
