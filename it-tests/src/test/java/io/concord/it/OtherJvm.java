package io.concord.it;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** A second JVM with the class path of the tests. It answers each line of input with one line. */
public final class OtherJvm implements AutoCloseable {
    /** The class path of the tests. */
    static final String CLASS_PATH =
            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));

    /** Prefix of an answer. Lines without it are log output. */
    private static final String ANSWER = "answer: ";

    private final Process process;
    private final BufferedReader answers;

    private OtherJvm(Process process) {
        this.process = process;
        this.answers = process.inputReader(StandardCharsets.UTF_8);
    }

    /**
     * Starts a main class, which must call {@link #answer}.
     *
     * @param files a directory that comes first on the class path
     * @param options options of the JVM
     * @param environment variables that are added to those of this process
     */
    public static OtherJvm start(
            Class<?> main, Path files, List<String> options, Map<String, String> environment, String... arguments)
            throws IOException {
        var command = command(files + File.pathSeparator + CLASS_PATH, main, arguments);
        command.addAll(1, options);
        return start(command, environment);
    }

    static OtherJvm start(List<String> command, Map<String, String> environment) throws IOException {
        var builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(environment);
        return new OtherJvm(builder.start());
    }

    /** Returns the command that runs a main class in a small JVM. */
    static List<String> command(String classPath, Class<?> main, String... arguments) {
        return command(classPath, main.getName(), arguments);
    }

    static List<String> command(String classPath, String main, String... arguments) {
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx192m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                main));
        command.addAll(List.of(arguments));
        return command;
    }

    Process process() {
        return process;
    }

    /** Sends a line that the JVM may not live to answer. */
    void send(String line) throws IOException {
        var commands = process.outputWriter(StandardCharsets.UTF_8);
        commands.write(line);
        commands.newLine();
        commands.flush();
    }

    /** Sends a line and returns the answer. */
    public String execute(String line) throws IOException {
        send(line);
        for (var answer = answers.readLine(); answer != null; answer = answers.readLine()) {
            if (answer.startsWith(ANSWER)) {
                return answer.substring(ANSWER.length());
            }
        }
        throw new IOException("the JVM has ended without an answer to '" + line + "'");
    }

    /** Answers each line of standard input until its end. Runs in the other JVM. */
    public static void answer(UnaryOperator<String> answers) throws IOException {
        var commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (var line = commands.readLine(); line != null; line = commands.readLine()) {
            System.out.println(ANSWER + answers.apply(line));
            System.out.flush();
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
