package io.concord.server.config;

/** The Open Liberty server of the archive and the image. Any other server may run other applications, which Concord must not affect. */
public final class ShippedServer {
    /** The feature concordMessages-1.0 sets this system property. */
    private static final String PROPERTY = "io.concord.shipped-server";

    private ShippedServer() {}

    public static boolean isRunning() {
        return Boolean.getBoolean(PROPERTY);
    }
}
