package io.concord.cli.leases;

import io.concord.cli.console.CommandGroup;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.JsonValues;
import io.concord.cli.console.Table;
import io.concord.cli.remote.ChangeCommand;
import io.concord.cli.remote.RemoteCommand;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.transport.Request;
import jakarta.json.JsonObject;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "lease",
        description = {
            "Grants, renews, shows and revokes leases.",
            "An entry stored with 'concord put --lease' is deleted when its lease expires or is revoked."
        },
        subcommands = {
            LeaseCommand.Grant.class,
            KeepAliveCommand.class,
            LeaseCommand.Revoke.class,
            LeaseCommand.ListAll.class,
            LeaseCommand.Get.class
        })
public final class LeaseCommand extends CommandGroup {
    /** A command for one lease. */
    abstract static class OfOne extends RemoteCommand {
        @Parameters(paramLabel = "ID", description = "Id of the lease.")
        private long id;

        /** Returns the lease as messages name it. */
        String lease() {
            return "lease " + id;
        }

        String path() {
            return Routes.LEASES + "/" + id;
        }
    }

    /** {@code concord lease grant}. Only the id goes to standard output, so that a script can use it. */
    @Command(
            name = "grant",
            description = {"Grants a lease and prints its id.", "  LEASE=$(concord lease grant 30s)"})
    static final class Grant extends ChangeCommand {
        @Parameters(paramLabel = "TTL", description = "Time to live after each renewal: 30s, 5m, or ISO 8601.")
        private String ttl = "";

        @Override
        public Integer call() {
            var answer = send(Request.post(Routes.LEASES).with(QueryParameters.TTL, ttl));
            return show(answer, lease -> {
                terminal()
                        .err()
                        .println("lease " + lease.get("id") + " has a time to live of " + lease.getString("ttl"));
                return lease.get("id");
            });
        }
    }

    @Command(
            name = "revoke",
            description = "Revokes a lease and deletes its entries in one commit.",
            exitCodeList = {ExitCodes.INDETERMINATE_TEXT, ExitCodes.NOT_FOUND_TEXT})
    static final class Revoke extends OfOne {
        @Override
        public Integer call() {
            return show(
                    send(Request.delete(path())),
                    answer -> lease() + " is revoked; this deleted " + answer.get("deleted") + " entries");
        }
    }

    @Command(name = "list", description = "Lists your own leases; for an administrator all leases.")
    static final class ListAll extends RemoteCommand {
        @Override
        public Integer call() {
            return show(send(Request.get(Routes.LEASES)), "leases", LeaseCommand::table);
        }
    }

    @Command(name = "get", description = "Shows a lease and its entries.", exitCodeList = ExitCodes.NOT_FOUND_TEXT)
    static final class Get extends OfOne {
        @Override
        public Integer call() {
            return show(
                    send(Request.get(path())),
                    lease -> table(List.of(lease)) + "\n\n"
                            + new Table("NAMESPACE", "KEY")
                                    .rows(JsonValues.objects(lease, "entries"), "namespace", "key"));
        }
    }

    private static Table table(List<JsonObject> leases) {
        return new Table("LEASE", "TTL", "EXPIRES", "OWNER").rows(leases, "id", "ttl", "expires", "owner");
    }
}
