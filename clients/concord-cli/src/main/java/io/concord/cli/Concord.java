package io.concord.cli;

import io.concord.cli.audit.AuditCommand;
import io.concord.cli.backup.BackupCommand;
import io.concord.cli.caches.CacheCommand;
import io.concord.cli.console.CommandGroup;
import io.concord.cli.console.StandardInput;
import io.concord.cli.console.Terminal;
import io.concord.cli.console.TerminalCommand;
import io.concord.cli.demo.DemoCommand;
import io.concord.cli.dev.DevCommand;
import io.concord.cli.doctor.DoctorCommand;
import io.concord.cli.flags.FlagCommand;
import io.concord.cli.history.DiffCommand;
import io.concord.cli.history.HistoryCommand;
import io.concord.cli.history.UndoCommand;
import io.concord.cli.init.InitCommand;
import io.concord.cli.leases.LeaseCommand;
import io.concord.cli.locks.ElectCommand;
import io.concord.cli.locks.Launcher;
import io.concord.cli.locks.LockCommand;
import io.concord.cli.locks.ServiceCommand;
import io.concord.cli.members.LeaderCommand;
import io.concord.cli.members.MemberCommand;
import io.concord.cli.members.MembersCommand;
import io.concord.cli.members.SnapshotCommand;
import io.concord.cli.members.StatusCommand;
import io.concord.cli.members.UpgradeCommand;
import io.concord.cli.rules.RulesCommand;
import io.concord.cli.store.DeleteCommand;
import io.concord.cli.store.GetCommand;
import io.concord.cli.store.IncrementCommand;
import io.concord.cli.store.ListCommand;
import io.concord.cli.store.NamespaceCommand;
import io.concord.cli.store.PutCommand;
import io.concord.cli.store.RequestCommand;
import io.concord.cli.store.TransactionCommand;
import io.concord.cli.store.WatchCommand;
import io.concord.cli.tokens.TokensCommand;
import io.concord.cli.transfer.CopyCommand;
import io.concord.cli.transfer.ExportCommand;
import io.concord.cli.transfer.ImportCommand;
import io.concord.cli.transfer.MoveCommand;
import io.concord.core.token.TokenText;
import io.concord.transport.ClientBuild;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import picocli.AutoComplete.GenerateCompletion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;

/** The {@code concord} command. Without a subcommand it prints its usage. */
@Command(
        name = "concord",
        description = "Concord, a strongly consistent, replicated key-value store.",
        subcommands = CommandLine.HelpCommand.class)
public final class Concord extends CommandGroup {
    /** The character that Java puts in place of bytes that it cannot decode. */
    private static final char UNREADABLE = '\uFFFD';

    /** The command that needs all others, because its script completes them. */
    private static final String GENERATE_COMPLETION = "generate-completion";

    private static final Set<String> VERSION = Set.of("-V", "--version");

    /** Runs the command and ends the JVM with its exit code, see {@link io.concord.cli.console.ExitCodes}. */
    public static void main(String[] arguments) {
        exit(run(Terminal.current(), arguments));
    }

    /** Ends the threads of the JDK's HTTP clients first. They are in native code, for which the JVM would wait 300 ms. */
    static void exit(int code) {
        var threads = new Thread[2 * Thread.activeCount()];
        Arrays.stream(threads, 0, Thread.enumerate(threads))
                .filter(thread -> thread.getName().endsWith("-SelectorManager"))
                .forEach(Thread::interrupt);
        System.exit(code);
    }

    /**
     * Runs a command in this JVM and returns its exit code. Refuses arguments with undecodable characters: two keys that differ
     * only in such characters would become the same key.
     */
    public static int run(Terminal terminal, String... arguments) {
        return run(home(), terminal, arguments);
    }

    static int run(Path home, Terminal terminal, String... arguments) {
        for (var argument : Launcher.decoded(List.of(arguments))) {
            if (argument.indexOf(UNREADABLE) >= 0) {
                terminal.err()
                        .println("concord: '" + TokenText.hidden(argument)
                                + "' contains characters that the locale of this shell cannot"
                                + " represent. Use a UTF-8 locale: export LC_ALL=C.UTF-8");
                return CommandLine.ExitCode.USAGE;
            }
        }
        return commandLine(home, terminal, System.in, standardOutput(), arguments)
                .execute(arguments);
    }

    /** Returns the whole command line with its subcommands and options, for example to generate documentation. */
    public static CommandLine commandLine() {
        return commandLine(Terminal.current());
    }

    /** Returns the whole command line with its output on the given terminal. */
    public static CommandLine commandLine(Terminal terminal) {
        return commandLine(terminal, System.in, standardOutput());
    }

    /**
     * Returns the command line for a program that runs commands in its own JVM.
     *
     * @param in where commands read values from, in place of standard input
     * @param out where {@code get} writes the bytes of a value
     * @param arguments the arguments to execute: if they begin with a command, the command line has only that one
     */
    public static CommandLine commandLine(Terminal terminal, InputStream in, OutputStream out, String... arguments) {
        return commandLine(home(), terminal, in, out, arguments);
    }

    /** Returns the directory that the command runs from, which {@code bin/concord} passes. */
    private static Path home() {
        return Path.of(System.getProperty("concord.home", "."));
    }

    private static OutputStream standardOutput() {
        return new FileOutputStream(FileDescriptor.out);
    }

    private static CommandLine commandLine(
            Path home, Terminal terminal, InputStream in, OutputStream out, String... arguments) {
        var commands = commands(home, out);
        if (arguments.length == 1 && VERSION.contains(arguments[0])) {
            commands.clear();
        } else if (arguments.length > 0
                && commands.containsKey(arguments[0])
                && !arguments[0].equals(GENERATE_COMPLETION)) {
            commands.keySet().retainAll(Set.of(arguments[0]));
        }
        var line = new CommandLine(new Concord());
        commands.forEach((name, command) -> line.addSubcommand(name, command.get()));
        var failures = new FailureMessages(terminal);
        line.setOut(terminal.out())
                .setErr(terminal.err())
                .setColorScheme(Help.defaultColorScheme(terminal.isColored() ? Help.Ansi.ON : Help.Ansi.OFF))
                .setCaseInsensitiveEnumValuesAllowed(true)
                // A value may begin with @.
                .setExpandAtFiles(false)
                .setExecutionStrategy(failures)
                .setParameterExceptionHandler(failures)
                .setExecutionExceptionHandler(failures);
        complete(line, terminal, new StandardInput(in));
        return line;
    }

    /** Returns a factory for each command, by name. Picocli takes longer to create all commands than most of them run. */
    private static Map<String, Supplier<Object>> commands(Path home, OutputStream out) {
        var commands = new LinkedHashMap<String, Supplier<Object>>();
        commands.put("get", () -> new GetCommand(out));
        commands.put("put", PutCommand::new);
        commands.put("delete", DeleteCommand::new);
        commands.put("increment", IncrementCommand::new);
        commands.put("list", ListCommand::new);
        commands.put("watch", WatchCommand::new);
        commands.put("txn", TransactionCommand::new);
        commands.put("history", HistoryCommand::new);
        commands.put("diff", DiffCommand::new);
        commands.put("undo", UndoCommand::new);
        commands.put("export", () -> new ExportCommand(out));
        commands.put("import", ImportCommand::new);
        commands.put("copy", CopyCommand::new);
        commands.put("move", MoveCommand::new);
        commands.put("request", RequestCommand::new);
        commands.put("namespace", NamespaceCommand::new);
        commands.put("cache", CacheCommand::new);
        commands.put("lease", LeaseCommand::new);
        commands.put("lock", LockCommand::new);
        commands.put("elect", ElectCommand::new);
        commands.put("service", ServiceCommand::new);
        commands.put("flag", FlagCommand::line);
        commands.put("status", StatusCommand::new);
        commands.put("members", MembersCommand::new);
        commands.put("doctor", DoctorCommand::new);
        commands.put("member", MemberCommand::new);
        commands.put("leader", LeaderCommand::new);
        commands.put("snapshot", SnapshotCommand::new);
        commands.put("upgrade", UpgradeCommand::new);
        commands.put("demo", () -> new DemoCommand(home));
        commands.put("dev", () -> DevCommand.line(home));
        commands.put("init", () -> new InitCommand(home));
        commands.put("server", ServerCommand::new);
        commands.put("backup", BackupCommand::new);
        commands.put(GENERATE_COMPLETION, GenerateCompletion::new);
        commands.put("rules", RulesCommand::new);
        commands.put("token", TokensCommand::new);
        commands.put("audit", AuditCommand::new);
        return commands;
    }

    /** Completes this command and all its subcommands: the terminal, the input, the exit codes in the help, and the version. */
    private static void complete(CommandLine line, Terminal terminal, StandardInput in) {
        line.getCommandSpec().version("concord " + ClientBuild.DESCRIPTION);
        if (line.getCommand() instanceof TerminalCommand command) {
            command.prepare(terminal);
            command.readFrom(in);
        }
        line.getSubcommands().values().forEach(below -> complete(below, terminal, in));
    }
}
