package io.concord.core.doctor;

import java.util.stream.Stream;

/**
 * A finding that makes the cluster unhealthy.
 *
 * @param subject the id of a member, or {@code cluster}
 * @param text says what is wrong; "this node" is the subject
 */
public record Fault(Check check, String subject, Severity severity, String text) {
    /** Reads the words of another node. The fault of a later release counts even if its check is unknown here. */
    public static Fault parse(String check, String subject, String severity, String text) {
        return new Fault(
                Stream.of(Check.values())
                        .filter(known -> known.word().equals(check))
                        .findAny()
                        .orElse(Check.PROGRESS),
                subject,
                severity.equals(Severity.UNREADY.word()) ? Severity.UNREADY : Severity.DEGRADED,
                text);
    }

    /** Returns whether only a node can find this fault. The other faults follow from the list of members. */
    public boolean isOfNode() {
        return switch (check) {
            case STATE, PROGRESS, PROCESS, DISK, MEMORY -> true;
            default -> false;
        };
    }

    /** Returns the text for a reader who sees several nodes. */
    public String describe() {
        return isOfNode() ? subject + ": " + text : text;
    }
}
