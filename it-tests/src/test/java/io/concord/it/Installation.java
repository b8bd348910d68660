package io.concord.it;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The command line installed on a machine without a checkout: two scripts and a jar.
 *
 * @param home the directory of the installation, in place of {@code /opt/concord}
 */
record Installation(Path home) {
    /** Installs the command line as the operators' document describes. */
    static Installation in(Path home) throws IOException {
        var bin = Files.createDirectories(home.resolve("bin"));
        for (var script : new String[] {"concord", "concord-nightly-backup"}) {
            Files.copy(Clusters.projectHome().resolve("bin").resolve(script), bin.resolve(script));
        }
        Files.copy(
                Clusters.projectHome().resolve("clients/concord-cli/target/concord.jar"),
                Files.createDirectories(home.resolve("lib")).resolve("concord.jar"));
        return new Installation(home);
    }

    Path script(String name) {
        return home.resolve("bin").resolve(name);
    }
}
