package io.concord.server.service;

import io.concord.core.backup.BackupRecord;
import io.concord.core.state.Backup;
import java.io.IOException;
import java.io.OutputStream;

/** A backup that has yet to be written: the store as it was at one revision, without later writes. */
public record OnlineBackup(Backup.Head head, ViewStream<BackupRecord> records) {
    /** Blocks as long as the stream does. A backup that the node ends lacks its end record and checksum. */
    public void writeTo(OutputStream out) throws IOException {
        var writer = head.begin(out);
        records.writeTo(writer::write);
        writer.finish();
    }
}
