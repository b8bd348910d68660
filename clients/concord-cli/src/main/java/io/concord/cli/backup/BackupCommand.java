package io.concord.cli.backup;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.CommandGroup;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.JsonValues;
import io.concord.cli.console.Progress;
import io.concord.cli.console.ResultCommand;
import io.concord.cli.console.Table;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code concord backup}. Without a subcommand it prints its usage. */
@Command(
        name = "backup",
        description = "Creates, checks, lists and restores backups.",
        subcommands = {
            BackupCreateCommand.class,
            BackupCommand.Verify.class,
            BackupCommand.ListAll.class,
            BackupRestoreCommand.class,
            BackupSalvageCommand.class
        })
public final class BackupCommand extends CommandGroup {
    @Command(
            name = "verify",
            description = "Checks every byte of backup files. Needs no cluster.",
            exitCodeList = {"0:all backups are intact", "1:failed", "2:wrong usage", "3:at least one backup is damaged"
            })
    static final class Verify extends ResultCommand {
        @Parameters(arity = "1..*", paramLabel = "FILE", description = "Backup files, or - for standard input.")
        private List<Path> files = List.of();

        @Override
        public Integer call() {
            int exitCode = ExitCodes.OK;
            for (var path : files) {
                var file = new BackupFile(input(path));
                try (var progress =
                        new Progress(terminal(), "verify", file.input().size())) {
                    show(file.json(file.verify(progress)).build());
                } catch (CommandFailure e) {
                    if (files.size() == 1) {
                        throw e;
                    }
                    terminal().warn(String.valueOf(e.getMessage()));
                    exitCode = e.exitCode();
                }
            }
            return exitCode;
        }
    }

    @Command(name = "list", description = "Lists the backups in a directory, newest first.")
    static final class ListAll extends ResultCommand {
        @Option(names = "--dir", required = true, paramLabel = "DIR", description = "Directory with the backups.")
        private Path directory = Path.of(".");

        @Override
        public Integer call() {
            var backups = new BackupDirectory(directory)
                    .list().stream().map(ListAll::json).toList();
            return show(
                    Json.createObjectBuilder().add("backups", Json.createArrayBuilder(backups)), () -> table(backups));
        }

        private static JsonObject json(BackupDirectory.Item item) {
            var object = Json.createObjectBuilder().add("name", item.name()).add("bytes", item.bytes());
            var contents = item.contents();
            if (contents == null) {
                return object.add("defect", String.valueOf(item.defect())).build();
            }
            var header = contents.header();
            return object.add("created", contents.created().toString())
                    .add("revision", header.revision())
                    .add("entries", contents.totals().entries())
                    .add("rules", contents.totals().rules())
                    .add("history", contents.hasHistory())
                    .add("cluster", header.cluster())
                    .add("clusterId", header.clusterId())
                    .build();
        }

        private static Table table(List<JsonObject> backups) {
            var table = new Table("NAME", "CREATED", "REVISION", "ENTRIES", "RULES", "BYTES", "CLUSTER");
            backups.forEach(backup -> table.row(
                    backup.getString("name"),
                    backup.getString("created", ""),
                    JsonValues.text(backup.get("revision")),
                    JsonValues.text(backup.get("entries")),
                    JsonValues.text(backup.get("rules")),
                    JsonValues.text(backup.get("bytes")),
                    backup.getString("cluster", "damaged")));
            return table;
        }
    }
}
