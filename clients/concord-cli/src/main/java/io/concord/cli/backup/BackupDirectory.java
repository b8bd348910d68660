package io.concord.cli.backup;

import io.concord.cli.console.CommandFailure;
import io.concord.core.backup.BackupHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A directory of backups. Only files with names as {@code backup create --dir} generates them count; others are ignored. */
record BackupDirectory(Path path) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final Pattern NAME = Pattern.compile("concord-[0-9]{8}T[0-9]{6}Z-r[0-9]{1,19}\\.backup");

    /**
     * A file in the directory.
     *
     * @param contents null if the file is not a complete backup
     * @param defect the reason why it is not; null if the file is a backup
     */
    record Item(
            Path file,
            long bytes,
            BackupFile.@Nullable Contents contents,
            @Nullable String defect) {
        String name() {
            return String.valueOf(file.getFileName());
        }
    }

    /** Returns the file name of a backup, such as {@code concord-20261130T020000Z-r12345.backup}. Names sort by time. */
    static String name(BackupHeader header) {
        return "concord-" + TIME.format(Instant.ofEpochMilli(header.createdMillis())) + "-r" + header.revision()
                + ".backup";
    }

    /** Returns the backups, newest first. */
    List<Item> list() {
        try (var files = Files.list(path)) {
            var items = new ArrayList<Item>();
            for (var file : files.toList()) {
                if (NAME.matcher(String.valueOf(file.getFileName())).matches() && Files.isRegularFile(file)) {
                    items.add(item(file));
                }
            }
            items.sort(Comparator.comparing(Item::name).reversed());
            return items;
        } catch (IOException e) {
            throw CommandFailure.unreadable("the directory", path, e);
        }
    }

    private static Item item(Path file) throws IOException {
        try {
            return new Item(file, Files.size(file), new BackupFile(file).summary(), null);
        } catch (CommandFailure e) {
            return new Item(file, Files.size(file), null, e.getMessage());
        }
    }

    /**
     * Deletes older backups of the same cluster that neither rule keeps. Never deletes the newest one, and deletes nothing
     * without a rule.
     *
     * @param newest the backup that was just created and verified
     * @param keepDays keeps backups of this many last days; null for no such rule
     * @param keepCount keeps this many backups, including the newest; null for no such rule
     * @return the deleted files
     */
    List<Path> prune(
            Path newest, BackupHeader good, @Nullable Integer keepDays, @Nullable Integer keepCount, Instant now) {
        var removed = new ArrayList<Path>();
        if (keepDays == null && keepCount == null) {
            return removed;
        }
        int kept = 1;
        for (var item : list()) {
            var contents = item.contents();
            if (contents == null
                    || !contents.header().clusterId().equals(good.clusterId())
                    || item.file().getFileName().equals(newest.getFileName())) {
                continue;
            }
            boolean young = keepDays != null
                    && Duration.between(contents.created(), now).compareTo(Duration.ofDays(keepDays)) <= 0;
            boolean among = keepCount != null && kept < keepCount;
            if (young || among) {
                kept++;
            } else {
                new BackupFile(item.file()).delete();
                removed.add(item.file());
            }
        }
        return removed;
    }
}
