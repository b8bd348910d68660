package io.concord.benchmarks.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The block device that holds a directory. Linux's counter for a process counts changed memory pages, and can be far too high. */
record Disk(Path directory) {
    private static final int WRITTEN_SECTORS_FIELD = 6;
    private static final int SECTOR_BYTES = 512;

    /** Flushes the file system, and returns the bytes that all processes have written to the device so far. */
    long writtenBytes() throws IOException, InterruptedException {
        var statistics = Path.of("/sys/class/block", deviceName(), "stat");
        var sync = new ProcessBuilder("sync", "--file-system", directory.toString());
        if (sync.inheritIO().start().waitFor() != 0) {
            throw new IOException("cannot flush the file system of " + directory);
        }
        var fields = Files.readString(statistics).strip().split(" +", -1);
        return SECTOR_BYTES * Long.parseLong(fields[WRITTEN_SECTORS_FIELD]);
    }

    private String deviceName() throws IOException {
        var device = Files.getFileStore(directory).name();
        if (!device.startsWith("/dev/")) {
            throw new IOException(directory + " is on " + device
                    + ", which is not a block device; set -Dbenchmark.directory to a directory on a disk");
        }
        return Path.of(device).toRealPath().getFileName().toString();
    }
}
