package io.concord.cli.dev.layout;

import io.concord.cli.dev.keys.PrivateFiles;
import io.concord.cli.dev.keys.RandomSecret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * The paths of a node's files.
 *
 * @param root the node's own directory under {@code nodes/}
 */
public record NodeFiles(Path root) {
    /** Returns the directory with the data that the node must not lose: log, snapshots and identity. */
    public Path data() {
        return root.resolve("data");
    }

    /** Returns the directory for Liberty's work area. */
    public Path output() {
        return root.resolve("output");
    }

    /** Returns the directory with Open Liberty's secret variables. Open Liberty reads every file in it. */
    public Path variables() {
        return output().resolve(".variables");
    }

    /** Returns the server's directory for temporary files. */
    public Path temporary() {
        return root.resolve("temporary");
    }

    /** Returns the directory for Liberty's log files and the audit log. */
    public Path logs() {
        return root.resolve("logs");
    }

    /** Returns the audit log. */
    public Path auditLog() {
        return logs().resolve("audit.jsonl");
    }

    /** Returns the file with the console output of the server since its last start. */
    public Path consoleLog() {
        return root.resolve("console.log");
    }

    /** Returns the file with the process of the server. It exists until the server is stopped on purpose. */
    public Path process() {
        return root.resolve("process");
    }

    /**
     * Creates the directories and the password of Open Liberty's own keys, and renames the console log of the last run to
     * {@code console.log.1}.
     */
    public void prepare() {
        PrivateFiles.createDirectories(root);
        PrivateFiles.createDirectories(data());
        PrivateFiles.createDirectories(output());
        PrivateFiles.createDirectories(temporary());
        PrivateFiles.createDirectories(logs());
        makePassword();
        try {
            if (Files.exists(consoleLog())) {
                Files.move(consoleLog(), root.resolve("console.log.1"), StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (IOException e) {
            throw PrivateFiles.notWritable(consoleLog(), e);
        }
    }

    /** Creates the password unless it exists, and deletes keys of an earlier release, which only another password opens. */
    private void makePassword() {
        Path passwords = variables().resolve("passwords.properties");
        if (Files.exists(passwords)) {
            return;
        }
        Path keys = output().resolve("concord/resources/security");
        try {
            Files.deleteIfExists(keys.resolve("https.p12"));
            Files.deleteIfExists(keys.resolve("ltpa.keys"));
        } catch (IOException e) {
            throw PrivateFiles.notWritable(keys, e);
        }
        PrivateFiles.createDirectories(variables());
        PrivateFiles.write(passwords, "keystore_password=" + RandomSecret.make() + "\n");
    }
}
