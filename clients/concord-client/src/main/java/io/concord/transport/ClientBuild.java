package io.concord.transport;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** The version and the commit of this client. Several releases have the same version, so only the commit tells them apart. */
public final class ClientBuild {
    private static final String UNKNOWN = "unknown";

    static final String VERSION = read("version.txt");

    /** Such as {@code 1.2.3 (commit 0123abcd)}. Scripts take the first word as the version. */
    public static final String DESCRIPTION = VERSION + " (commit " + read("commit.txt") + ")";

    private ClientBuild() {}

    public static void logConnection() {
        var log = System.getLogger(ClientBuild.class.getName());
        log.log(System.Logger.Level.INFO, "Concord client " + DESCRIPTION + " opens a connection");
    }

    private static String read(String resource) {
        try (var in = ClientBuild.class.getResourceAsStream(resource)) {
            return in == null ? UNKNOWN : new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            return UNKNOWN;
        }
    }
}
