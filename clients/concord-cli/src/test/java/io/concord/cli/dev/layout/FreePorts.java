package io.concord.cli.dev.layout;

import io.concord.cli.console.CommandFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Finds free ports for tests. Never returns the same port twice, nor a port of another test process. Thread-safe.
 *
 * <p>It searches below the ranges from which Linux (32768) and macOS (49152) take the ports of outgoing connections. A free port
 * in those ranges would often be taken before the server binds it.
 */
public final class FreePorts {
    private static final int FIRST = 20_000;
    private static final int LAST = 31_999;
    private static final int ATTEMPTS_MAX = 1_000;
    private static final Path RESERVATIONS =
            Path.of(System.getProperty("java.io.tmpdir"), "concord-test-ports-" + System.getProperty("user.name"));

    /** The locks of all ports returned so far. */
    // Justification: the ports belong to the process, so do their locks.
    private static final Map<Integer, FileLock> GIVEN = new HashMap<>();

    private final Random random = new SecureRandom();

    /** Returns a free HTTP port whose HTTPS port is free as well. */
    public int http() {
        return find(NodeLayout.HTTPS_OFFSET);
    }

    /** Returns a free port for the cluster protocol. */
    public int cluster() {
        return find(0);
    }

    /** Returns nodes {@code n1} to {@code nN} on free ports. */
    public List<NodeLayout> nodes(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> new NodeLayout("n" + number, http(), cluster()))
                .toList();
    }

    private int find(int companionOffset) {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            int port = FIRST + random.nextInt(LAST - FIRST);
            if (take(port, port + companionOffset)) {
                return port;
            }
        }
        throw CommandFailure.local("no free port found between " + FIRST + " and " + LAST + " in " + ATTEMPTS_MAX
                + " attempts; stop the servers that listen there");
    }

    private static synchronized boolean take(int port, int companion) {
        return isUsable(port) && isUsable(companion) && reserve(port) && reserve(companion);
    }

    /** Locks a file until this process ends, so that another build does not take the port before a server binds it. */
    private static boolean reserve(int port) {
        if (GIVEN.containsKey(port)) {
            return true;
        }
        try {
            var file = Files.createDirectories(RESERVATIONS).resolve(Integer.toString(port));
            var lock = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                    .tryLock();
            if (lock != null) {
                GIVEN.put(port, lock);
            }
            return lock != null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isUsable(int port) {
        return !GIVEN.containsKey(port) && PortUse.isFree(port);
    }
}
