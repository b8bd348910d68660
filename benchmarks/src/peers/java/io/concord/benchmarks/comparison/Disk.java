package io.concord.benchmarks.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The block device of a directory. Linux charges a process for all memory pages that it has changed, which can be far more than the device gets. */
record Disk(Path directory) {
    private static final int WRITTEN_SECTORS_FIELD = 6;
    private static final int SECTOR_BYTES = 512;

    /** Flushes the file system, and returns the bytes that the device has got so far, from all processes. */
    long writtenBytes() throws IOException, InterruptedException {
        var statistics = Path.of("/sys/class/block", deviceName(), "stat");
        if (new ProcessBuilder("sync", "--file-system", directory.toString())
                        .inheritIO()
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException("cannot flush the file system of " + directory);
        }
        return SECTOR_BYTES
                * Long.parseLong(Files.readString(statistics).strip().split(" +", -1)[WRITTEN_SECTORS_FIELD]);
    }

    private String deviceName() throws IOException {
        var device = Files.getFileStore(directory).name();
        if (!device.startsWith("/dev/")) {
            throw new IOException(
                    directory + " is on " + device + ", which is no block device; set benchmark.directory");
        }
        return Path.of(device).toRealPath().getFileName().toString();
    }
}
