package io.concord.cli.remote;

import io.concord.cli.console.ExitCodes;
import picocli.CommandLine.Command;

/** A command that changes something, so its outcome can be unknown. */
@Command(exitCodeList = ExitCodes.INDETERMINATE_TEXT)
public abstract class ChangeCommand extends RemoteCommand {}
