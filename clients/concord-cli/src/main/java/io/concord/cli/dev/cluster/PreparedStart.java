package io.concord.cli.dev.cluster;

import io.concord.cli.console.ShellText;
import io.concord.cli.dev.keys.PrivateFiles;
import io.concord.cli.dev.layout.NodeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/**
 * The files that shorten the start of a node. In a checkout, {@code liberty-config/prepare-start} creates them. A node also starts
 * without them.
 */
record PreparedStart(Path directory) {
    static PreparedStart beside(Path libertyHome) {
        return new PreparedStart(libertyHome.resolveSibling("prepared"));
    }

    /** Returns the JVM's arguments for class data sharing, quoted for a shell; empty if there is no archive for this Java. */
    Optional<String> sharedClasses() {
        var archive = directory.resolve("classes-" + System.getProperty("java.runtime.version") + ".jsa");
        // Java 25 logs errors about Open Liberty's options for modules, although the node starts.
        return Files.isReadable(archive)
                ? Optional.of(ShellText.quote("-XX:SharedArchiveFile=" + archive.toAbsolutePath()) + " -Xlog:cds=off")
                : Optional.empty();
    }

    /** Gives a copy of Open Liberty's work area and of its own keys to a node that has no output directory. */
    void fillOutput(NodeFiles node) {
        var from = directory.resolve("output");
        var to = node.output();
        if (!Files.isReadable(from) || Files.exists(to)) {
            return;
        }
        PrivateFiles.createDirectories(node.temporary());
        try (var files = Files.walk(from)) {
            // Renamed at the end, so that an interrupted copy leaves no incomplete directory.
            var copy = Files.createTempDirectory(node.temporary(), "output");
            for (var file : files.skip(1).toList()) {
                Files.copy(file, copy.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
            Files.move(copy, to);
        } catch (IOException e) {
            throw PrivateFiles.notWritable(to, e);
        }
    }
}
