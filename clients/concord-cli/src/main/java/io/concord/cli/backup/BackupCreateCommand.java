package io.concord.cli.backup;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.InputFile;
import io.concord.cli.console.Progress;
import io.concord.cli.remote.RemoteCommand;
import jakarta.json.Json;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "create",
        description = "Creates a backup of the whole cluster while it works, and checks the file.",
        exitCodeList = {"0:the backup is complete", "3:the received data was damaged"})
final class BackupCreateCommand extends RemoteCommand {
    @ArgGroup(multiplicity = "1")
    private Target target = new Target();

    @Option(
            names = "--keep-days",
            paramLabel = "N",
            description =
                    "With --dir: afterwards delete backups of this cluster that are older than this number of days.")
    private @Nullable Integer keepDays;

    @Option(
            names = "--keep-count",
            paramLabel = "N",
            description =
                    "With --dir: afterwards delete all but this number of newest backups. A backup that either rule "
                            + "keeps is kept.")
    private @Nullable Integer keepCount;

    /** The destination: a directory or a file. */
    static final class Target {
        @Option(
                names = "--dir",
                paramLabel = "DIR",
                description = "Directory for the backup. The file name contains time and revision.")
        private @Nullable Path directory;

        @Option(names = "--file", paramLabel = "FILE", description = "File for the backup.")
        private @Nullable Path file;
    }

    @Override
    public Integer call() {
        requireSense();
        NewBackup.Done made;
        try (var progress = new Progress(terminal(), "backup", 0)) {
            made = place().write(new BackupDownload(access().cluster(), progress), terminal());
        } catch (CommandFailure e) {
            // A backup that the node has ended can arrive as a truncated file.
            throw e.exitCode() == ExitCodes.CHECK_FAILED
                    ? new CommandFailure(e.exitCode(), e.getMessage() + ". " + BackupDownload.ENDED_HINT)
                    : e;
        }
        var removed = Json.createArrayBuilder();
        if (target.directory != null) {
            new BackupDirectory(target.directory)
                    .prune(made.file().path(), made.contents().header(), keepDays, keepCount, Instant.now())
                    .forEach(path -> removed.add(path.toString()));
        }
        return show(made.file().json(made.contents()).add("removed", removed).build());
    }

    private NewBackup place() {
        if (target.directory != null) {
            return new NewBackup(target.directory, null);
        }
        var file = Objects.requireNonNull(target.file).toAbsolutePath();
        return new NewBackup(Objects.requireNonNullElse(file.getParent(), file), file);
    }

    private void requireSense() {
        var file = target.file;
        if (file != null && InputFile.isDash(file)) {
            throw usage(
                    "a backup cannot go to standard output or a pipe, because this command verifies it on disk; name a file");
        }
        // Symbolic links are not followed, because the backup would replace the link itself.
        if (file != null
                && Files.exists(file, LinkOption.NOFOLLOW_LINKS)
                && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            throw usage("--file " + file
                    + " exists and is not a regular file. Choose a new file, or a regular file to replace");
        }
        if (target.directory == null && (keepDays != null || keepCount != null)) {
            throw usage("--keep-days and --keep-count can only be used with --dir");
        }
        if ((keepDays != null && keepDays < 1) || (keepCount != null && keepCount < 1)) {
            throw usage("--keep-days and --keep-count must be at least 1");
        }
    }
}
