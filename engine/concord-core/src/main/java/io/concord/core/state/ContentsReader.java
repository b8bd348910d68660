package io.concord.core.state;

import static io.concord.core.state.SnapshotInput.isAfter;
import static io.concord.core.state.SnapshotInput.require;

import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.state.SnapshotFormat.Header;
import io.concord.core.wire.EntryFormat;
import io.concord.core.wire.EvictionFormat;
import java.io.IOException;

/** Reads and checks the leases, namespaces and entries of a snapshot, or of the restore in it. */
record ContentsReader(SnapshotInput in, Header header) {
    Leases readLeases() throws IOException {
        var leases = Leases.afterId(header.lastLeaseId());
        long lastId = 0;
        for (int i = 0; i < header.leases(); i++) {
            var lease = in.read(SnapshotFormat::readLease);
            require(
                    lease.id() > lastId && lease.id() <= header.lastLeaseId(),
                    "a lease out of order or after the last id: " + lease.id());
            require(lease.deadlineMillis() > header.timeMillis(), "a lease that has expired");
            leases = leases.put(lease);
            lastId = lease.id();
        }
        return leases;
    }

    Contents readContents(Leases leases) throws IOException {
        var contents = Contents.EMPTY;
        Namespace last = null;
        for (int i = 0; i < header.namespaces(); i++) {
            var frame = in.frame();
            var namespace = new Namespace(frame.string());
            var space = Space.empty(EntryFormat.readSettings(frame));
            int entries = frame.i32();
            if (in.hasCaches()) {
                space = space.with(EvictionFormat.read(frame)).afterEvicting(frame.i64());
            }
            if (in.hasSubscribers()) {
                space = space.with(space.eviction().withMaxAge(frame.i64()));
            }
            frame.expectEnd();
            require(isAfter(last, namespace), "namespaces out of order");
            require(entries >= 0, "a namespace with " + entries + " entries");
            contents = contents.with(namespace, readSpace(space, entries, leases));
            last = namespace;
        }
        require(contents.spaces().size() == header.namespaces(), "no default namespace");
        return contents;
    }

    private Space readSpace(Space empty, int count, Leases leases) throws IOException {
        var space = empty;
        Key last = null;
        for (int i = 0; i < count; i++) {
            var entry = in.read(EntryFormat::read);
            require(isAfter(last, entry.key()), "keys out of order");
            require(entry.revision() <= header.revision(), "an entry with a later revision than that of the snapshot");
            require(
                    entry.writtenMillis() <= header.clockMillis(),
                    "an entry with a later write time than that of the snapshot");
            require(entry.lifetime().deadlineMillis() > header.timeMillis(), "an entry that has expired");
            require(
                    !entry.lifetime().hasLease() || leases.get(entry.lifetime().leaseId()) != null,
                    "an entry with a lease that does not exist");
            space = space.put(entry, null);
            last = entry.key();
        }
        return space;
    }
}
