package io.concord.it.report;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs Maven for {@code ./mvnw verify}, and prints only the results of the tests and the errors. A failure ends with the command
 * that repeats it. Maven's own advice, {@code -rf}, fails here, because the earlier modules are not installed.
 */
public final class ShortReport {
    /** Outside of {@code target}, which {@code clean} deletes during the run. */
    private static final Path LOG = Path.of(".mvn", "verify.log");

    private static final int MESSAGE_LINES_MAX = 20;
    private static final int LINE_LENGTH_MAX = 400;

    /** The first line of a message, with its thread and level. */
    private static final Pattern MESSAGE = Pattern.compile("\\[([^]]+)] \\[(INFO|WARNING|ERROR)] ?(.*)");

    private static final Pattern STEP = Pattern.compile("--- .* @ (\\S+) ---");
    private static final Pattern TOTALS =
            Pattern.compile("Tests run: (\\d+), Failures: (\\d+), Errors: (\\d+), Skipped: (\\d+)");
    private static final Pattern CONSOLE_TOTALS = Pattern.compile(" *\\[echo] +Tests +(\\d+) passed .*");
    private static final Pattern FAILED_TEST =
            Pattern.compile("io\\.concord\\.[a-z0-9.]*([A-Z]\\w*(?:Test|IT))\\b.* <<< .*");
    private static final Pattern FAILED_GOAL = Pattern.compile("Failed to execute goal (.*?)on project ([\\w-]+): .*");
    private static final Pattern RESULT = Pattern.compile("BUILD [A-Z]+|Total time: .*");
    private static final Pattern ADVICE = Pattern.compile("To see the full stack trace.*");
    private static final Pattern SELECTION = Pattern.compile("-D(test=|it\\.test=|skipITs).*");

    private final PrintStream out;
    private final Map<String, String> modulesByThread = new HashMap<>();

    /** The tests that ran, failed, had errors and were skipped. */
    private final long[] totals = new long[4];

    private final Set<String> failedClasses = new TreeSet<>();
    private final Set<String> failedModules = new TreeSet<>();
    private boolean onlyOwnTestsFailed = true;
    private boolean ended;

    /** How many further lines of the current message to print. */
    private int linesLeft = MESSAGE_LINES_MAX;

    ShortReport(PrintStream out) {
        this.out = out;
    }

    /** Takes Maven's start script, and then its arguments. Exits with Maven's code. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("sh"));
        command.addAll(List.of(arguments));
        command.addAll(List.of(
                "-B", "-Dorg.slf4j.simpleLogger.showThreadName=true", "-Dmaven.test.redirectTestOutputToFile=true"));
        var maven = new ProcessBuilder(command).redirectErrorStream(true).start();
        Runtime.getRuntime().addShutdownHook(new Thread(maven::destroy));

        System.out.println("Building and testing Concord. Maven's whole output is in " + LOG + ".");
        var report = new ShortReport(System.out);
        try (var lines = maven.inputReader();
                var log = new PrintStream(Files.newOutputStream(LOG))) {
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                log.println(line);
                report.read(line);
            }
        }
        int status = maven.waitFor();
        if (status != 0) {
            System.out.println(
                    "\nThe folders target/*-reports of each module have the stack traces and output of its tests.");
            System.out.println("To repeat the failure:");
            System.out.println("  " + report.repetition(List.of(arguments).subList(1, arguments.length)));
        }
        System.exit(status);
    }

    void read(String line) {
        var message = MESSAGE.matcher(line);
        if (message.matches()) {
            linesLeft = 0;
            read(message.group(1), message.group(2), message.group(3));
        } else if (linesLeft > 0) {
            linesLeft--;
            print(line);
        }
    }

    private void read(String thread, String level, String text) {
        var run = TOTALS.matcher(text);
        var console = CONSOLE_TOTALS.matcher(text);
        var step = STEP.matcher(text);
        var module = modulesByThread.getOrDefault(thread, "");
        var test = FAILED_TEST.matcher(text);
        ended |= ADVICE.matcher(text).matches();
        if (step.matches()) {
            modulesByThread.put(thread, step.group(1));
        } else if (run.matches()) {
            count(
                    module,
                    Long.parseLong(run.group(1)),
                    Long.parseLong(run.group(2)),
                    Long.parseLong(run.group(3)),
                    Long.parseLong(run.group(4)));
        } else if (console.matches()) {
            count(module, Long.parseLong(console.group(1)), 0, 0, 0);
        } else if (test.matches()) {
            failedClasses.add(test.group(1));
        } else if (RESULT.matcher(text).matches()) {
            if (text.startsWith("BUILD")) {
                printTotals("all modules", totals);
            }
            print(text);
        } else if (!ended && explainsFailure(level, text)) {
            noteFailedGoal(text);
            print("[" + level + "] " + text);
            linesLeft = MESSAGE_LINES_MAX;
        }
    }

    /** The compiler, Javadoc and JaCoCo give their reasons as warnings. The summary of a module repeats its failed tests. */
    private static boolean explainsFailure(String level, String text) {
        return level.equals("ERROR")
                ? !text.isBlank() && !text.contains(" <<< ")
                : level.equals("WARNING") && (text.contains(".java:") || text.startsWith("Rule violated"));
    }

    private void noteFailedGoal(String text) {
        var goal = FAILED_GOAL.matcher(text);
        if (goal.matches()) {
            failedModules.add(goal.group(2));
            // The executions of the TCK select their own classes.
            onlyOwnTestsFailed &= goal.group(1).matches(".*maven-(surefire|failsafe)-plugin.*")
                    && !goal.group(2).endsWith("-tck");
        }
    }

    private void count(String module, long... run) {
        for (int i = 0; i < run.length; i++) {
            totals[i] += run[i];
        }
        printTotals(module, run);
    }

    private void printTotals(String module, long[] run) {
        if (run[0] > 0) {
            print("%-34s Tests run: %s, Failures: %s, Errors: %s, Skipped: %s"
                    .formatted(module, run[0], run[1], run[2], run[3]));
        }
    }

    private void print(String line) {
        out.println(line.length() > LINE_LENGTH_MAX ? line.substring(0, LINE_LENGTH_MAX) + "..." : line);
    }

    /** Returns the user's command, narrowed to the failed modules and, if only tests failed, to their classes. */
    String repetition(List<String> arguments) {
        var command = new ArrayList<>(arguments);
        if (!failedModules.isEmpty()) {
            int modules = command.indexOf("-pl");
            if (modules >= 0) {
                command.subList(modules, modules + 2).clear();
            }
            command.remove("-am");
            command.addAll(List.of("-pl", ":" + String.join(",:", failedModules), "-am"));
        }
        if (!failedModules.isEmpty() && !failedClasses.isEmpty() && onlyOwnTestsFailed) {
            var units = failed("Test");
            var integrations = failed("IT");
            command.removeIf(SELECTION.asMatchPredicate());
            command.add("-Dtest=" + (units.isEmpty() ? "none" : units));
            command.add(integrations.isEmpty() ? "-DskipITs" : "-Dit.test=" + integrations);
        }
        return "./mvnw " + quoted(command);
    }

    /** The star selects nested classes, too. */
    private String failed(String suffix) {
        return failedClasses.stream()
                .filter(name -> name.endsWith(suffix))
                .map(name -> name + "*")
                .collect(Collectors.joining(","));
    }

    private static String quoted(List<String> words) {
        return words.stream()
                .map(word -> word.matches("[\\w.,:=/-]+") ? word : "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }
}
