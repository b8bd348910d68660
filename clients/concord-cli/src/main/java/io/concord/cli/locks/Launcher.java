package io.concord.cli.locks;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * The script {@code bin/concord}, which has started this JVM and a second shell. That shell waits for instructions, and then replaces
 * itself by the command. The standard input of this JVM is the writing end of the pipe for them.
 *
 * <p>The instructions are shell code. They select the command from the script's own arguments, which keep their bytes that way,
 * export the fence, and set these variables:
 *
 * <ul>
 *   <li>{@code concord_mark}: see {@link ProcessTree#mark}
 *   <li>{@code concord_signals}: those of SIGINT and SIGQUIT that the caller does not ignore
 *   <li>{@code concord_names}: the names of variables that have one {@code NAME=VALUE} each of the caller's environment. A shell
 *       changes its environment, so it is read from {@code /proc}. Empty on other systems.
 *   <li>{@code concord_all}: references to all these variables
 *   <li>{@code concord_dropped}: references to those with a {@code NAME} that a shell may drop
 * </ul>
 */
public final class Launcher implements Starter {
    /** Has the process ids of the script and of the second shell. */
    private static final String PROPERTY = "concord.launcher";

    private static final Pattern KEPT_BY_SHELLS = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*=");
    private static final long SIGINT_BIT = 2;
    private static final long SIGQUIT_BIT = 4;

    private final ProcessHandle script;
    private final ProcessHandle waiting;
    private final String words;

    private Launcher(ProcessHandle script, ProcessHandle waiting, String words) {
        this.script = script;
        this.waiting = waiting;
        this.words = words;
    }

    /**
     * Returns the launcher; empty if this JVM was started without it.
     *
     * @param arguments all arguments of the script
     * @param command those that are the command
     */
    static Optional<Starter> find(List<String> arguments, List<String> command) {
        return Optional.ofNullable(System.getProperty(PROPERTY))
                .map(ids -> ids.split(",", 2))
                .map(ids -> new Launcher(process(ids[0]), process(ids[1]), references(arguments, command)));
    }

    /** Returns the arguments that Java must be able to decode. The launcher passes a command after {@code --} on as bytes. */
    public static List<String> decoded(List<String> arguments) {
        int dashes = System.getProperty(PROPERTY) == null ? -1 : arguments.indexOf("--");
        return dashes < 0 ? arguments : arguments.subList(0, dashes);
    }

    private static ProcessHandle process(String id) {
        return ProcessHandle.of(Long.parseLong(id))
                .orElseThrow(() -> CommandFailure.unavailable("interrupted; the command has not run"));
    }

    /** Returns the command as parameters, such as <code>"${4}" "${5}"</code>. Without {@code --}, options can be between them. */
    private static String references(List<String> arguments, List<String> command) {
        var references = new ArrayDeque<String>();
        int position = arguments.size();
        for (int i = command.size() - 1; i >= 0; i--) {
            position = arguments.subList(0, position).lastIndexOf(command.get(i));
            references.addFirst("\"${" + (position + 1) + "}\"");
        }
        return String.join(" ", references);
    }

    @Override
    public ProcessHandle start(String fence) {
        return waiting;
    }

    @Override
    public void proceed(String fence, long mark) throws IOException {
        var fenceBytes = new String(fence.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        // With the braces, the shell executes nothing of incomplete instructions.
        var lines = new StringJoiner("\n", "{\n", "\n}\n")
                .add("set -- " + words)
                .add("export " + FENCE + "=" + quoted(fenceBytes))
                .add("concord_mark=" + mark)
                .add("concord_signals=" + signals());
        addEnvironment(lines, environment(fenceBytes));
        try (var pipe = new FileOutputStream(FileDescriptor.in)) {
            pipe.write(lines.toString().getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    private String signals() {
        long ignored = Proc.value(script, "status", "SigIgn:")
                .map(mask -> Long.parseUnsignedLong(mask.substring(mask.length() - 1), 16))
                .orElse(0L);
        var names = new StringJoiner(",");
        if ((ignored & SIGINT_BIT) == 0) {
            names.add("INT");
        }
        if ((ignored & SIGQUIT_BIT) == 0) {
            names.add("QUIT");
        }
        return names.toString();
    }

    /** Returns the environment with which the caller has started the script, and the fence. */
    private List<String> environment(String fence) {
        var variables = new ArrayList<String>();
        Proc.read(script, "environ").ifPresent(all -> {
            variables.addAll(List.of(all.split("\0")));
            variables.removeIf(variable -> variable.indexOf('=') < 1 || variable.startsWith(FENCE + "="));
            variables.add(FENCE + "=" + fence);
        });
        return variables;
    }

    private static void addEnvironment(StringJoiner lines, List<String> variables) {
        var names = new StringJoiner(" ");
        var all = new StringJoiner(" ");
        var dropped = new StringJoiner(" ");
        for (int i = 0; i < variables.size(); i++) {
            var name = "concord_" + i;
            var reference = "\"${" + name + "}\"";
            lines.add(name + "=" + quoted(variables.get(i)));
            names.add(name);
            all.add(reference);
            if (!KEPT_BY_SHELLS.matcher(variables.get(i)).lookingAt()) {
                dropped.add(reference);
            }
        }
        lines.add("concord_names='" + names + "'")
                .add("concord_all='" + all + "'")
                .add("concord_dropped='" + dropped + "'");
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    /** Returns success: the script is the parent of the command, and returns its exit code. */
    @Override
    public int exitCode() {
        return ExitCodes.OK;
    }

    @Override
    public boolean isKilled() {
        return !Proc.isRunning(script);
    }

    @Override
    public boolean isSuspended() {
        return Proc.isSuspended(script);
    }

    @Override
    public boolean isAbandoned() {
        return isKilled() || !Proc.isRunning(waiting);
    }
}
