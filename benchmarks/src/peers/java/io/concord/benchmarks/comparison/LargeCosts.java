package io.concord.benchmarks.comparison;

import java.io.IOException;
import java.nio.file.Files;

/**
 * Measures the costs of a large store in one product.
 *
 * @param results gets the figures of the comparison
 * @param details gets the measurements behind them
 */
record LargeCosts(LargeSize size, Figures results, Figures details) {
    private static final int SMALL_BYTES = 100;

    /** Fills an empty server, measures its snapshots and a backup, and destroys it. */
    void measureDisk(LargeServer server) throws Exception {
        var data = size.dataset();
        var writer = server.writer();
        details.time("fill", () -> data.fill(writer));
        server.settle();
        double pause = cycle("first", server, data, writer);

        long written = server.disk.writtenBytes();
        long puts = data.puts();
        double background = server.backgroundSeconds();
        pause = Math.max(pause, cycle("second", server, data, writer));
        double cyclePuts = (double) (data.puts() - puts);
        double snapshotSeconds = server.backgroundSeconds() - background;
        details.put("MB put between two snapshots", cyclePuts * size.entryBytes() / 1e6);
        details.put("processor seconds of a snapshot", snapshotSeconds);
        results.put(
                "bytes written to disk for each byte put",
                (server.disk.writtenBytes() - written) / cyclePuts / size.entryBytes());

        double putSeconds = cyclePuts * secondsOfPut(server, data, writer);
        results.put(
                "snapshots' share of the processor time under steady puts, %",
                100 * snapshotSeconds / (snapshotSeconds + putSeconds));
        pause = Math.max(pause, report("at a requested snapshot", SteadyPuts.during(data, writer, () -> {
            details.time("write a snapshot", server::snapshot);
            server.settle();
        })));
        results.put("longest pause of a steady caller at a snapshot, s", pause);
        measureBackup(server);
        server.destroy();
    }

    /** Overwrites entries until a snapshot begins, and returns the longest pause until its end. */
    private double cycle(String name, LargeServer server, Dataset data, Dataset.Writer writer) throws Exception {
        var last = server.lastSnapshot();
        data.overwriteUntil(
                writer,
                () -> server.isWritingSnapshot() || !server.lastSnapshot().equals(last));
        return report("at the " + name + " automatic snapshot", SteadyPuts.during(data, writer, server::settle));
    }

    private double secondsOfPut(LargeServer server, Dataset data, Dataset.Writer writer) throws Exception {
        double before = servingSeconds(server);
        long written = server.disk.writtenBytes();
        long putsBefore = data.puts();
        report("without a snapshot", SteadyPuts.during(data, writer, SteadyPuts::letRun));
        double puts = (double) (data.puts() - putsBefore);
        double seconds = (servingSeconds(server) - before) / puts;
        details.put("processor milliseconds of a steady put", seconds * 1e3);
        results.put(
                "bytes written to disk for each byte of a single put, without snapshots",
                (server.disk.writtenBytes() - written) / puts / size.entryBytes());
        return seconds;
    }

    /** Leaves out the compilers, whose work in a young server would make the share of the snapshots look smaller. */
    private static double servingSeconds(LargeServer server) throws IOException {
        double compilers = server.usage.threadSeconds("C1 Compiler") + server.usage.threadSeconds("C2 Compiler");
        return server.usage.processorSeconds() - server.backgroundSeconds() - compilers;
    }

    private double report(String when, SteadyPuts.Result puts) {
        details.put("steady puts " + when, puts.text());
        puts.requireNoFailure();
        return puts.longestSeconds();
    }

    private void measureBackup(LargeServer server) throws Exception {
        var file = server.machine.path("backup");
        var driver = new ProcessUsage(ProcessHandle.current().pid());
        double before = driver.childrenSeconds() + server.usage.processorSeconds();
        details.time("back up", () -> server.backUp(file));
        double seconds = driver.childrenSeconds() + server.usage.processorSeconds() - before;
        results.put("processor seconds of a backup for each GB, command and server", seconds / size.gigabytes());
        Files.delete(file);
    }

    /** Gives an empty server small values and then a cache, and destroys it. */
    void measureMemory(LargeServer server, int heapMegabytes) throws Exception {
        // The first half also fills the buffers whose size is fixed.
        int half = 500 * heapMegabytes;
        var small = new Dataset(2L * half * SMALL_BYTES, SMALL_BYTES);
        var writer = server.writer();
        small.write(writer, 0, half, () -> false);
        server.settle();
        double before = server.liveBytes();
        small.write(writer, half, 2 * half, () -> false);
        server.settle();
        results.put("heap for each byte of 100-byte values", (server.liveBytes() - before) / half / SMALL_BYTES);

        long heapBytes = (long) heapMegabytes << 20;
        new Dataset(heapBytes, size.valueBytes()).fill(server.becomeCache());
        server.settle();
        results.put("share of the heap that a cache can use, %", 100 * server.countedBytes() / heapBytes);
        results.put(
                "share of the heap for the keys and values of a cache, %",
                100.0 * server.entries() * size.entryBytes() / heapBytes);
        details.put("share of the heap in use with that cache, %", 100 * server.liveBytes() / heapBytes);
        server.destroy();
    }
}
