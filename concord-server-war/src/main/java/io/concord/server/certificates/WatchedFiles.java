package io.concord.server.certificates;

import io.concord.core.format.Sha256;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;

/**
 * Checks files again and again, and loads them when they have changed. If the new content cannot be used, the old content stays
 * in use and an alarm is raised. The first failed check raises no alarm, because an operator cannot replace two files in one
 * step.
 */
final class WatchedFiles {
    private static final System.Logger LOG = System.getLogger(WatchedFiles.class.getName());
    private static final String UNREADABLE = "unreadable";

    /** Loads the files and puts them to use. */
    interface Taking {
        /** Returns a description of what was loaded, for the log. */
        String take() throws CertificateFileException;
    }

    private final String name;
    private final List<Path> files;
    private final Taking taking;
    private String taken = "";
    private String refused = "";
    private volatile boolean failing;

    WatchedFiles(String name, List<Path> files, Taking taking) {
        this.name = name;
        this.files = files;
        this.taking = taking;
    }

    /** Loads the files for the first time. */
    void begin() throws CertificateFileException {
        var content = content();
        LOG.log(Level.INFO, "{0}: {1}", name, taking.take());
        taken = content;
    }

    /** Replaces {@link #begin} for a caller that loads the files itself, right after this call. */
    void markLoaded() {
        taken = content();
    }

    /** Loads the files if they have changed. Called by one thread only. */
    void look() {
        var content = content();
        if (content.equals(taken)) {
            recovered();
            return;
        }
        try {
            var what = taking.take();
            taken = content;
            recovered();
            LOG.log(Level.INFO, "{0} changed; new connections use: {1}", name, what);
        } catch (CertificateFileException | RuntimeException e) {
            // Whatever a parser throws, the next check must run.
            alarm(content, e);
        }
    }

    /** Returns whether the files have changed and cannot be used. */
    boolean isFailing() {
        return failing;
    }

    private void recovered() {
        refused = "";
        failing = false;
    }

    private void alarm(String content, Exception e) {
        if (content.equals(refused) && !failing) {
            failing = true;
            LOG.log(
                    Level.ERROR,
                    "{0} changed and cannot be used, so the old content stays in use: {1} ({2}). Repair the file; the node"
                            + " checks it again by itself",
                    name,
                    e.getMessage(),
                    files);
        }
        refused = content;
    }

    private String content() {
        try {
            var digest = Sha256.newDigest();
            for (var file : files) {
                digest.update(CertificateSource.bytes(file));
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (CertificateFileException e) {
            return UNREADABLE;
        }
    }
}
