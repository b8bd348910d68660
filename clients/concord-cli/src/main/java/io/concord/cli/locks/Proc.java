package io.concord.cli.locks;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Facts about a process from {@code /proc}, see proc(5). On systems other than Linux, the facts are missing. */
final class Proc {
    /** Position of the number of threads in {@code stat}, counted from the state. */
    private static final int THREADS = 17;

    private Proc() {}

    /** Returns whether the process has not ended. Java counts a zombie as alive, but its parent may never collect it. */
    static boolean isRunning(ProcessHandle process) {
        var stat = stat(process);
        boolean isZombie = stat.size() > THREADS
                && stat.get(0).equals("Z")
                && stat.get(THREADS).equals("1");
        return !isZombie && process.isAlive();
    }

    /** Returns whether a signal such as that of Ctrl-Z has suspended the process. */
    static boolean isSuspended(ProcessHandle process) {
        return stat(process).indexOf("T") == 0;
    }

    /** Returns the first word after a label in a file with lines, such as {@code SigIgn:} in {@code status}. */
    static Optional<String> value(ProcessHandle process, String file, String label) {
        return read(process, file)
                .flatMap(text ->
                        text.lines().filter(line -> line.startsWith(label)).findFirst())
                .map(line -> line.substring(label.length()).strip().split(" ", 2)[0]);
    }

    /** Returns a file with one character for each byte; empty if the process has ended or the file cannot be read. */
    static Optional<String> read(ProcessHandle process, String file) {
        try (var in = new FileInputStream("/proc/" + process.pid() + "/" + file)) {
            return Optional.of(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns the fields after the name of the program, which can contain any character. */
    private static List<String> stat(ProcessHandle process) {
        return read(process, "stat")
                .map(text -> List.of(
                        text.substring(text.lastIndexOf(')') + 1).strip().split(" ")))
                .orElse(List.of());
    }
}
