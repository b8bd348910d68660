package io.concord.cli.audit;

import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.InputFile;
import io.concord.cli.console.TerminalCommand;
import io.concord.core.audit.AuditCheck;
import io.concord.core.audit.AuditLine;
import io.concord.core.audit.AuditLineReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code concord audit verify}. Checks the chain of hashes in the audit log of a node. */
@Command(
        name = "verify",
        description = {
            "Checks that no line of a node's audit log was changed, removed or added, and names the lines that "
                    + "are wrong.",
            "The check cannot see that lines are missing at the end, that the oldest files are missing, or that "
                    + "the log was rewritten from some line on. To find that too, keep the hash that this command "
                    + "prints on another machine, and pass it to the next check."
        },
        exitCodeList = {
            "0:the chain is intact and contains the expected hashes",
            "3:the chain is damaged, or an expected hash is missing"
        })
final class AuditVerifyCommand extends TerminalCommand {
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");
    private static final int SHOWN_MAX = 100;

    @Parameters(
            arity = "1..*",
            paramLabel = "FILE",
            description =
                    "Files of one node in any order: audit.jsonl and the audit-*.jsonl beside it; - for standard input.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--expect-last",
            paramLabel = "HASH",
            description = "Expected hash of the last line. If it matches, no line was cut off or added.")
    private @Nullable String expectedLast;

    @Option(
            names = "--expect",
            paramLabel = "HASH",
            description = "Expected hash of any line, as an earlier check printed it. Can be repeated.")
    private List<String> expected = new ArrayList<>();

    @Override
    public Integer call() {
        var wanted = wanted();
        var check = new AuditCheck(wanted);
        var inputs = files.stream().distinct().map(this::input).toList();
        // Several files are read twice, first for their order.
        var logs = inputs.size() == 1
                ? inputs
                : inputs.stream().map(InputFile::repeatable).toList();
        try {
            for (var log : logs.size() == 1 ? logs : ordered(logs)) {
                read(log, check);
            }
        } finally {
            logs.forEach(InputFile::close);
        }
        return result(check, wanted);
    }

    private void read(InputFile log, AuditCheck check) {
        try (var in = new BoundedLog(log.open(), () -> check.faults().size())) {
            check.read(log.name(), in);
            in.limit().ifPresent(limit -> print(log.name() + " is not checked to its end: the limit is " + limit));
        } catch (IOException e) {
            throw log.unreadable("the audit log", e);
        }
    }

    private int result(AuditCheck check, Set<String> wanted) {
        var faults = check.faults();
        faults.stream().limit(SHOWN_MAX).forEach(fault -> print(fault.toString()));
        if (faults.size() > SHOWN_MAX) {
            print("… and " + (faults.size() - SHOWN_MAX) + " more");
        }
        var missing = missing(check, wanted);
        missing.forEach(this::print);
        if (check.lines() == 0) {
            print("The log has no lines.");
            return missing.isEmpty() ? ExitCodes.OK : ExitCodes.CHECK_FAILED;
        }
        if (check.firstSequence() > 1) {
            print("The log begins with line " + check.firstSequence() + "; earlier lines are not in these files.");
        }
        boolean whole = faults.isEmpty() && missing.isEmpty();
        print((whole ? "The chain is whole: " : "The chain is NOT whole: ") + check.lines() + " lines, to line "
                + check.last().sequence());
        print("last hash: " + check.last().statedHash());
        return whole ? ExitCodes.OK : ExitCodes.CHECK_FAILED;
    }

    private List<String> missing(AuditCheck check, Set<String> wanted) {
        var missing = new ArrayList<String>();
        for (var hash : wanted) {
            if (!check.has(hash)) {
                missing.add("No intact line has the hash " + hash
                        + ": lines at the end were removed or rewritten, or the hash belongs to another log");
            }
        }
        if (expectedLast != null
                && check.has(expectedLast)
                && !check.last().statedHash().equals(expectedLast)) {
            missing.add("Line " + check.last().sequence() + " is the last one, but does not have the hash "
                    + expectedLast + ": lines were added. If that is expected, pass the hash as --expect");
        }
        return missing;
    }

    /** Returns the hashes to look for. */
    private Set<String> wanted() {
        var wanted = new TreeSet<>(expected);
        if (expectedLast != null) {
            wanted.add(expectedLast);
        }
        for (var hash : wanted) {
            if (!HASH.matcher(hash).matches()) {
                throw usage("'" + hash + "' is not a hash: a hash has 64 characters of 0 to 9 and a to f");
            }
        }
        return wanted;
    }

    /** Returns the files in the order of their first line numbers. Files without a readable line come last. */
    private static List<InputFile> ordered(List<InputFile> logs) {
        var numbers = new HashMap<InputFile, Long>();
        logs.forEach(log -> numbers.put(log, firstSequence(log)));
        return logs.stream().sorted(Comparator.comparing(numbers::get)).toList();
    }

    private static long firstSequence(InputFile log) {
        var unreadable = new AtomicInteger();
        try (var in = new BoundedLog(log.open(), unreadable::get)) {
            var reader = new AuditLineReader(in);
            for (var raw = reader.next(); raw.isPresent(); raw = reader.next()) {
                var line = AuditLine.parse(raw.get().bytes());
                if (line.isPresent()) {
                    return line.get().sequence();
                }
                unreadable.incrementAndGet();
            }
        } catch (IOException e) {
            throw log.unreadable("the audit log", e);
        }
        return Long.MAX_VALUE;
    }
}
