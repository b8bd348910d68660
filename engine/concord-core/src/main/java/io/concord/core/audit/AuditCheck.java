package io.concord.core.audit;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks the lines of one audit log, file by file in their order, and records every fault that the chain of hashes reveals: lines
 * that were changed, are missing, out of order or incomplete. After a fault, the check continues with what the line says about
 * itself, so that each fault is reported once.
 *
 * <p>The chain alone does not reveal that whole lines were removed from its end or beginning, nor that all hashes from some line
 * on were recomputed. Both show in a comparison with a hash that was kept elsewhere.
 */
public final class AuditCheck {
    private final Set<String> wanted;
    private final Set<String> seen = new TreeSet<>();
    private final List<Fault> faults = new ArrayList<>();
    private AuditLine last = AuditLine.NOTHING;
    private long first;
    private long lines;
    /**
     * Number of unreadable lines since {@link #last}. With {@link #lastChanged}, it keeps one fault from being reported twice.
     */
    private long unreadable;

    private boolean lastChanged;

    /**
     * A fault in the log.
     *
     * @param file that contains the fault
     * @param line number in the file, from 1
     * @param what description for people
     */
    public record Fault(String file, long line, String what) {
        @Override
        public String toString() {
            return file + ", line " + line + ": " + what;
        }
    }

    /**
     * Creates a check that also looks for certain hashes.
     *
     * @param wanted hashes to look for, see {@link #has}
     */
    public AuditCheck(Set<String> wanted) {
        this.wanted = wanted;
    }

    /** Checks the next file of the log. */
    public void read(String file, InputStream in) throws IOException {
        var reader = new AuditLineReader(in);
        long number = 0;
        for (var raw = reader.next(); raw.isPresent(); raw = reader.next()) {
            number++;
            var fault = fault(raw.get());
            if (fault.isPresent()) {
                faults.add(new Fault(file, number, fault.get()));
            }
        }
    }

    private Optional<String> fault(AuditLineReader.Raw raw) {
        lines++;
        var parsed = AuditLine.parse(raw.bytes());
        if (!raw.isWhole() && (parsed.isEmpty() || !parsed.get().isIntact())) {
            return Optional.of("incomplete line: the file ends within it");
        }
        if (parsed.isEmpty()) {
            unreadable++;
            return Optional.of("not a line of an audit log: it was changed, or something else was written here");
        }
        return fault(parsed.get(), raw.isWhole());
    }

    private Optional<String> fault(AuditLine line, boolean isWhole) {
        var order = first == 0 ? ofFirst(line) : ofOrder(line);
        first = first == 0 ? line.sequence() : first;
        last = line;
        unreadable = 0;
        lastChanged = !line.isIntact();
        if (lastChanged) {
            return Optional.of(
                    "line " + line.sequence() + " of the log was changed: its hash does not match its contents");
        }
        if (!isWhole) {
            return Optional.of("the newline is missing: the file was cut off here");
        }
        if (wanted.contains(line.statedHash())) {
            seen.add(line.statedHash());
        }
        return order;
    }

    private static Optional<String> ofFirst(AuditLine line) {
        return line.sequence() == 1 && !line.follows(AuditLine.NOTHING)
                ? Optional.of("the line has the number 1 but refers to a line before it")
                : Optional.empty();
    }

    private Optional<String> ofOrder(AuditLine line) {
        long gap = line.sequence() - last.sequence() - 1;
        if (line.follows(last) || (gap == 0 && lastChanged) || (gap > 0 && gap == unreadable)) {
            return Optional.empty();
        }
        if (gap == 0) {
            return Optional.of(
                    "line " + line.sequence() + " of the log does not follow the line before it: that line was"
                            + " replaced, or this one belongs to another log");
        }
        return Optional.of(
                gap > 0
                        ? "lines " + (last.sequence() + 1) + " to " + (line.sequence() - 1)
                                + " of the log are missing before this line"
                        : "this is line " + line.sequence() + " of the log and comes after line " + last.sequence()
                                + ": lines are repeated or out of order");
    }

    public List<Fault> faults() {
        return List.copyOf(faults);
    }

    /** Returns the number of the first line in the log; 0 if there was no line. */
    public long firstSequence() {
        return first;
    }

    /** Returns the last line; {@link AuditLine#NOTHING} if there was none. */
    public AuditLine last() {
        return last;
    }

    public long lines() {
        return lines;
    }

    /** Returns whether an intact line has this hash, which must be one of those passed to the constructor. */
    public boolean has(String hash) {
        return seen.contains(hash);
    }
}
