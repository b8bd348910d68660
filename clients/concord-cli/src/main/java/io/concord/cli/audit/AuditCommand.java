package io.concord.cli.audit;

import io.concord.cli.console.CommandGroup;
import picocli.CommandLine.Command;

/** {@code concord audit}. Without a subcommand it prints its usage. */
@Command(name = "audit", description = "Checks audit logs.", subcommands = AuditVerifyCommand.class)
public final class AuditCommand extends CommandGroup {}
