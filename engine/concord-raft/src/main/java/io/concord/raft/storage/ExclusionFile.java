package io.concord.raft.storage;

import io.concord.core.format.ByteReader;
import io.concord.core.format.ByteWriter;
import java.io.IOException;

/**
 * The file {@code excluded}: string reason. It is written when the state of a member was found to be wrong, so that the member
 * never serves this data again after a restart. A damaged file has the same effect.
 */
final class ExclusionFile {
    static final String NAME = "excluded";

    private static final SmallFile FORMAT = new SmallFile(NAME, "CNEX", 1);

    private ExclusionFile() {}

    /** Writes the file, which is on disk when this returns. If it exists already, the first reason stays. */
    static void write(Disk disk, String why) throws IOException {
        if (disk.list().contains(NAME)) {
            return;
        }
        try (var file = disk.open(NAME)) {
            file.write(FORMAT.encode(new ByteWriter().string(why)), 0);
            file.sync();
        }
        disk.sync();
    }

    /** @throws StorageDamagedException if the file exists */
    static void requireNone(Disk disk) throws IOException {
        if (disk.list().contains(NAME)) {
            var why = FORMAT.read(disk, WholeFile.readAll(disk, NAME), ByteReader::string);
            throw new StorageDamagedException(
                    disk.name() + "/" + NAME, why == null ? "the state of this member was found to be wrong" : why);
        }
    }
}
