package io.concord.server;

import io.concord.server.config.InvalidConfigurationException;
import io.concord.server.raft.NodeStartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Ends the process of a node that cannot start, or has stopped itself. Otherwise Open Liberty would keep running without the application, and systemd
 * would never restart the process.
 */
final class ProcessExit {
    /** Exit status if another start would fail, too: the configuration is wrong, or this node must not use its data. */
    private static final int FAILS_AGAIN = 78;

    /** Exit status if another start may succeed, for example because a port, a name server or a disk was unavailable. */
    private static final int MAY_PASS = 75;

    /** Open Liberty gives open requests 30 seconds. A broken disk can hold up the stop for ever. */
    private static final long STOP_SECONDS_MAX = 40;

    private static final int CACHE_BYTES = 4 << 20;

    private ProcessExit() {}

    static void forRestart() {
        CompletableFuture.delayedExecutor(STOP_SECONDS_MAX, TimeUnit.SECONDS, Runnable::run)
                .execute(() -> Runtime.getRuntime().halt(MAY_PASS));
        exit(MAY_PASS);
    }

    static void afterFailedStart(Throwable failure) {
        exit(status(failure));
    }

    /**
     * Exits in another thread and returns at once: before the process ends, the server stops its applications, including this
     * one.
     */
    private static void exit(int status) {
        new Thread(
                        () -> {
                            haltIfDiskIsFull(status);
                            System.exit(status);
                        },
                        "concord-exit")
                .start();
    }

    /** Call it when the node has stopped, before Open Liberty does. */
    static void afterStop() {
        haltIfDiskIsFull(MAY_PASS);
    }

    /**
     * Open Liberty writes its caches into its output directory when it stops. If they are incomplete, its next start hangs. After a
     * halt, it discards them.
     */
    private static void haltIfDiskIsFull(int status) {
        try {
            Files.write(
                    Path.of(System.getProperty("server.output.dir", ""), ".free-space"),
                    new byte[CACHE_BYTES],
                    StandardOpenOption.CREATE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException isFull) {
            Runtime.getRuntime().halt(status);
        }
    }

    static int status(Throwable failure) {
        var failsAgain = (failure instanceof InvalidConfigurationException invalid && !invalid.isTemporary())
                || (failure instanceof NodeStartException start && !start.isTemporary());
        return failsAgain ? FAILS_AGAIN : MAY_PASS;
    }
}
