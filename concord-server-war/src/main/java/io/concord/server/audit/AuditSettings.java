package io.concord.server.audit;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;

/**
 * Settings of the audit log.
 *
 * @param file current file; the full ones are kept in the same directory
 * @param fileBytesMax size at which a new file is begun
 * @param fileAgeMax age at which a new file is begun
 * @param filesMax number of full files that are kept
 * @param failClosed whether requests that need the permission {@code admin} are refused while the log cannot be written
 * @param kinds kinds of requests that are recorded in addition to refusals and {@link AuditKind#ADMIN}
 */
public record AuditSettings(
        Path file, long fileBytesMax, Duration fileAgeMax, int filesMax, boolean failClosed, Set<AuditKind> kinds) {
    public AuditSettings {
        kinds = Set.copyOf(kinds);
    }

    /** Returns false if the path is empty, which only an embedded node allows. */
    boolean hasFile() {
        return !file.toString().isEmpty();
    }
}
