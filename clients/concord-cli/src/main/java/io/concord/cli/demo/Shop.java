package io.concord.cli.demo;

import io.concord.cli.console.CommandFailure;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** One running instance of the sample application. */
final class Shop {
    private static final Pattern STARTED = Pattern.compile("Tomcat started on port (\\d+) ");
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int LOG_LINES_MAX = 40;

    /** The exit code of a JVM after Ctrl-C, which reaches all processes of the terminal. */
    private static final int INTERRUPTED = 130;

    final String name;
    private final Process process;
    private final Path log;
    private final HttpClient http;
    private volatile boolean isStopped;
    private int port;

    Shop(String name, Process process, Path log, HttpClient http) {
        this.name = name;
        this.process = process;
        this.log = log;
        this.http = http;
    }

    /** @throws InterruptedException also if the user ends the demo meanwhile */
    void awaitStart() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!process.waitFor(100, TimeUnit.MILLISECONDS)) {
            var started = STARTED.matcher(logText());
            if (started.find()) {
                port = Integer.parseInt(started.group(1));
                return;
            }
            if (System.nanoTime() - deadline > 0) {
                throw CommandFailure.local("instance " + name + " has not started within " + TIMEOUT.toMinutes()
                        + " minutes." + endOfLog());
            }
        }
        if (isStopped || process.exitValue() == INTERRUPTED) {
            throw new InterruptedException();
        }
        throw CommandFailure.local(
                "instance " + name + " has ended with exit code " + process.exitValue() + "." + endOfLog());
    }

    URI uri(String path) {
        return URI.create("http://127.0.0.1:" + port + path);
    }

    /** Returns the body of the answer. */
    String send(String method, String path) throws IOException, InterruptedException {
        var answer = ask(method, path);
        if (answer.statusCode() != 200) {
            throw CommandFailure.local("instance " + name + " has answered " + method + " " + path + " with status "
                    + answer.statusCode() + "." + endOfLog());
        }
        return answer.body();
    }

    boolean succeeds(String method, String path) throws InterruptedException {
        try {
            return ask(method, path).statusCode() == 200;
        } catch (IOException noAnswer) {
            return false;
        }
    }

    private HttpResponse<String> ask(String method, String path) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(uri(path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .timeout(TIMEOUT);
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Returns the end of a failure's message, without the frames of stack traces. */
    String endOfLog() throws IOException {
        var lines = logText().lines().filter(line -> !line.startsWith("\t")).toList();
        return " The application log of " + name + " ends with:\n"
                + String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_LINES_MAX), lines.size()));
    }

    private String logText() throws IOException {
        return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    }

    /** Kills the process and waits for its end. The demo keeps no data. */
    void stop() {
        isStopped = true;
        process.destroyForcibly().onExit().join();
    }
}
