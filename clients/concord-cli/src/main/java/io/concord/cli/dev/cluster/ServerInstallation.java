package io.concord.cli.dev.cluster;

import io.concord.cli.console.CommandFailure;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The Open Liberty installation that runs the nodes. All nodes share it and its server definition.
 *
 * @param home its {@code wlp} directory
 */
public record ServerInstallation(Path home) {
    static final String SERVER_NAME = "concord";

    /** Returns the Open Liberty of a release archive, or the one that the build installs in a checkout. */
    public static ServerInstallation of(Path project) {
        var ofTheArchive = project.resolve("wlp");
        return new ServerInstallation(
                Files.isDirectory(ofTheArchive) ? ofTheArchive : project.resolve("liberty-config/.liberty/wlp"));
    }

    /** Returns the script that starts a server and is replaced by its process. */
    public Path script() {
        return home.resolve("bin").resolve("server");
    }

    /** Throws {@link CommandFailure} with the command that builds the installation if a part is missing. */
    public void verify() {
        require(Files.isExecutable(script()), "Open Liberty", script());
        Path server = home.resolve("usr").resolve("servers").resolve(SERVER_NAME);
        requireFile("the server definition", server.resolve("server.xml"));
        requireFile("the Concord WAR", server.resolve("apps").resolve("concord-server.war"));
    }

    private static void requireFile(String what, Path file) {
        require(Files.isRegularFile(file), what, file);
    }

    private static void require(boolean present, String what, Path file) {
        if (!present) {
            throw CommandFailure.local(what + " is not installed: " + file
                    + " is missing. Build it with './mvnw -DskipTests package' in a checkout of Concord, and start the"
                    + " cluster from there with 'bin/concord dev'");
        }
    }
}
