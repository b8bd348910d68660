package io.concord.server.raft.node;

import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** A {@link NodeProcess} that this process has started, can send requests to and can kill. Thread-safe. */
final class ChildNode {
    private final Process process;
    private final Path log;
    private final Writer requests;
    private final Map<String, CompletableFuture<String>> waiting = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();
    private volatile boolean ended;

    private ChildNode(Process process, Path log) {
        this.process = process;
        this.log = log;
        this.requests = process.outputWriter(StandardCharsets.UTF_8);
        var reader = new Thread(this::read, "answers of process " + process.pid());
        reader.setDaemon(true);
        reader.start();
    }

    /**
     * Starts a process, which the caller must {@link #kill}.
     *
     * @param arguments those of {@link NodeProcess#main}
     * @param log receives everything that the process prints except its answers
     */
    static ChildNode start(List<String> arguments, Path log) throws IOException {
        return start(List.of("-Xmx256m", "-XX:+UseSerialGC"), arguments, log);
    }

    /** Like the method above, with these options for the heap and the garbage collector. */
    static ChildNode start(List<String> memoryOptions, List<String> arguments, Path log) throws IOException {
        return start(List.of(), memoryOptions, arguments, log);
    }

    /** Like the method above, through a program that replaces itself by Java, such as {@code nsenter}. */
    static ChildNode start(List<String> launcher, List<String> memoryOptions, List<String> arguments, Path log)
            throws IOException {
        var command = new ArrayList<>(launcher);
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path")));
        command.addAll(memoryOptions);
        command.add(NodeProcess.class.getName());
        command.addAll(arguments);
        var process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        return new ChildNode(process, log);
    }

    /** Sends a command. The answer fails with the node's reason, or when the process ends. */
    CompletableFuture<String> ask(String... command) {
        var number = Long.toString(numbers.incrementAndGet());
        var answer = new CompletableFuture<String>();
        waiting.put(number, answer);
        try {
            send(number + " " + String.join(" ", command) + "\n");
        } catch (IOException e) {
            answer.completeExceptionally(e);
        }
        if (ended) {
            answer.completeExceptionally(gone());
        }
        return answer;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Kills the process (SIGKILL) and does not wait for its end. */
    void kill() {
        process.destroyForcibly();
    }

    /** Pauses the process (SIGSTOP) and waits until it has stopped, which may take a moment on a busy machine. */
    void pause() throws IOException {
        run("kill", "-STOP", pid());
        await().atMost(NodeCluster.TIMEOUT)
                .until(() -> run("ps", "-o", "state=", "-p", pid()).startsWith("T"));
    }

    /** Resumes a paused process. */
    void goOn() throws IOException {
        run("kill", "-CONT", pid());
    }

    private String pid() {
        return Long.toString(process.pid());
    }

    private static String run(String... command) throws IOException {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(String.join(" ", command) + " failed: " + said);
        }
        return said.strip();
    }

    void awaitEnd() {
        process.onExit().join();
    }

    private synchronized void send(String line) throws IOException {
        requests.write(line);
        requests.flush();
    }

    private void read() {
        try (var answers = process.inputReader(StandardCharsets.UTF_8)) {
            readAll(answers);
        } catch (IOException e) {
            // The process was killed while it wrote.
        }
        ended = true;
        waiting.values().forEach(answer -> answer.completeExceptionally(gone()));
    }

    private void readAll(BufferedReader answers) throws IOException {
        for (var line = answers.readLine(); line != null; line = answers.readLine()) {
            var words = line.split(" ", 3);
            var answer = waiting.remove(words[0]);
            // The last line of a killed process may be cut off.
            if (answer != null && words.length == 3) {
                if (words[1].equals(NodeProcess.DONE)) {
                    answer.complete(words[2]);
                } else {
                    answer.completeExceptionally(new IllegalStateException(words[2]));
                }
            }
        }
    }

    private IOException gone() {
        return new IOException("process " + process.pid() + " has ended; it has logged to " + log);
    }
}
