package io.concord.raft.storage;

import io.concord.core.format.ByteReader;
import io.concord.core.format.ByteWriter;
import java.io.IOException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code identity}: string member id, two i64 incarnation, boolean founder, boolean whether a cluster is known, and two
 * i64 cluster id if so.
 */
final class IdentityFile {
    static final String NAME = "identity";

    private static final String TEMPORARY = "identity.tmp";
    private static final SmallFile FORMAT = new SmallFile(NAME, "CNID", 1);

    private final Disk disk;

    IdentityFile(Disk disk) {
        this.disk = disk;
    }

    boolean exists() throws IOException {
        return disk.list().contains(NAME);
    }

    Identity read() throws IOException {
        var identity = FORMAT.read(disk, WholeFile.readAll(disk, NAME), in -> {
            var member = in.string();
            var incarnation = new UUID(in.i64(), in.i64());
            var founder = in.bool();
            return new Identity(member, incarnation, readCluster(in), founder);
        });
        if (identity == null) {
            throw new StorageDamagedException(
                    disk.name() + "/" + NAME,
                    "its checksum is wrong or it is truncated, so the owner of this data is unknown");
        }
        return identity;
    }

    void write(Identity identity) throws IOException {
        var content = new ByteWriter().string(identity.memberId());
        content.i64(identity.incarnation().getMostSignificantBits());
        content.i64(identity.incarnation().getLeastSignificantBits());
        content.bool(identity.founder()).bool(identity.clusterId() != null);
        if (identity.clusterId() != null) {
            content.i64(identity.clusterId().getMostSignificantBits());
            content.i64(identity.clusterId().getLeastSignificantBits());
        }
        try (var file = disk.open(TEMPORARY)) {
            file.truncate(0);
            file.write(FORMAT.encode(content), 0);
            file.sync();
        }
        disk.rename(TEMPORARY, NAME);
        disk.sync();
    }

    private static @Nullable UUID readCluster(ByteReader in) {
        return in.bool() ? new UUID(in.i64(), in.i64()) : null;
    }
}
