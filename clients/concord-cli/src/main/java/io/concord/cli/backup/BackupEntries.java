package io.concord.cli.backup;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.transfer.EntrySource;
import io.concord.cli.transfer.FileEntry;
import io.concord.cli.transfer.FileEntry.Life;
import io.concord.core.backup.BackupHeader;
import io.concord.core.backup.BackupReader;
import io.concord.core.backup.BackupRecord;
import io.concord.core.backup.RecordFormat;
import io.concord.core.format.FormatException;
import io.concord.core.model.Escaped;
import io.concord.core.model.Lifetime;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** The entries of a backup that have a namespace and a prefix. Each reading checks every byte of the file. */
record BackupEntries(BackupFile file, String namespace, String prefix) implements EntrySource {
    @Override
    public String name() {
        return file.input().name();
    }

    @Override
    public long size() {
        return file.input().size();
    }

    @Override
    public boolean hasWholeKeys() {
        return true;
    }

    @Override
    public void read(Consumer<FileEntry> entries, Consumer<String> warnings, LongConsumer progress) {
        boolean isInNamespace = false;
        boolean isFound = false;
        try (var in = file.open(progress)) {
            var reader = new BackupReader(in);
            for (byte[] bytes = reader.next(); bytes != null; bytes = reader.next()) {
                var record = RecordFormat.decode(bytes);
                if (record instanceof BackupRecord.Space space) {
                    isInNamespace = space.namespace().name().equals(namespace);
                } else if (isInNamespace
                        && record instanceof BackupRecord.Stored stored
                        && stored.entry().key().text().startsWith(prefix)) {
                    var entry = stored.entry();
                    entries.accept(new FileEntry(
                            0,
                            namespace,
                            entry.key().text(),
                            entry.value(),
                            entry.tags(),
                            life(entry.lifetime(), reader.header())));
                    isFound = true;
                }
            }
        } catch (FormatException e) {
            throw file.damaged(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw file.unreadable(e);
        }
        if (!isFound) {
            throw new CommandFailure(
                    ExitCodes.NOT_FOUND,
                    name() + " has no key that begins with '" + Escaped.text(prefix) + "' in the namespace '"
                            + Escaped.text(namespace) + "'; nothing was changed");
        }
    }

    /** As in a whole restore, an entry gets the time that it had left. */
    private static Life life(Lifetime lifetime, BackupHeader header) {
        if (lifetime.hasLease()) {
            return Life.LEASED;
        }
        return lifetime.hasDeadline() ? Life.left(lifetime.deadlineMillis() - header.timeMillis()) : Life.FOREVER;
    }
}
