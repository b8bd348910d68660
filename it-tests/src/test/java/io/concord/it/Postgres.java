package io.concord.it;

import io.concord.cli.dev.layout.FreePorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** An empty PostgreSQL server on a free port. Under root it runs as {@code nobody}, because PostgreSQL refuses root. */
final class Postgres extends DatabaseServer {
    private static final File DEBIAN_VERSIONS = new File("/usr/lib/postgresql");

    private final Path programs = programs();
    private final int port = new FreePorts().cluster();
    private final ServerProcess server;

    Postgres() throws IOException, InterruptedException {
        if (IS_ROOT) {
            Files.setOwner(
                    directory,
                    directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
        }
        awaitSuccess(run("initdb", "--username=shop", "--auth=trust", "--no-sync"));
        server = run(
                "postgres",
                "--listen_addresses=127.0.0.1",
                "--port=" + port,
                "--unix_socket_directories=",
                "--fsync=off");
        awaitReady();
    }

    @Override
    String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=shop";
    }

    @Override
    ServerProcess server() {
        return server;
    }

    private ServerProcess run(String program, String... arguments) throws IOException {
        var command = new ArrayList<String>(IS_ROOT ? List.of("setpriv", "--reuid=nobody") : List.of());
        command.add(programs.resolve(program).toString());
        command.addAll(List.of(arguments));
        return ServerProcess.start(
                program, "env", directory, log(), Map.of("PGDATA", "data"), command.toArray(String[]::new));
    }

    private static Path programs() {
        var debian = Stream.ofNullable(DEBIAN_VERSIONS.listFiles())
                .flatMap(Arrays::stream)
                .map(version -> version + "/bin");
        return folderOf("initdb", debian)
                .orElseThrow(() -> new IllegalStateException(
                        "initdb is neither under " + DEBIAN_VERSIONS + " nor on the PATH; install PostgreSQL"));
    }
}
