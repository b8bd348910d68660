package io.concord.benchmarks.comparison;

import io.concord.benchmarks.comparison.Machine.Child;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.springframework.util.FileSystemUtils;

/** A PostgreSQL server that syncs its commits. It refuses to run as root, so root starts it as {@code nobody}. */
final class Postgres {
    private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

    private final Machine machine;
    private final Path data;
    private final int port;

    Postgres(Machine machine) throws IOException, InterruptedException {
        this.machine = machine;
        this.data = IS_ROOT ? directoryOfNobody(machine) : Files.createDirectory(machine.path("postgres"));
        this.port = machine.freePorts(1).get(0);
        var init =
                start("initdb", "--username=benchmark", "--auth=trust", "--no-sync", "--no-locale", "--encoding=UTF8");
        if (init.process().waitFor() != 0) {
            throw new IllegalStateException("initdb failed:\n" + init.output());
        }
        // A killed server would leave its shared memory behind.
        machine.atEnd(
                () -> start("pg_ctl", "stop", "--mode=immediate").process().waitFor());
        var server = start("postgres", "-h", Machine.HOST, "-p", Integer.toString(port), "-k", "");
        server.await(() -> server.output().contains("ready to accept connections"));
    }

    /** The user {@code nobody} cannot enter the directory of the run. */
    private static Path directoryOfNobody(Machine machine) throws IOException {
        var directory = Files.createTempDirectory("compare-postgres-");
        machine.atEnd(() -> FileSystemUtils.deleteRecursively(directory));
        var users = directory.getFileSystem().getUserPrincipalLookupService();
        return Files.setOwner(directory, users.lookupPrincipalByName("nobody"));
    }

    private Child start(String... program) throws IOException {
        var command = new ProcessBuilder(program).directory(data.toFile());
        if (IS_ROOT) {
            command.command().addAll(0, List.of("setpriv", "--reuid=nobody"));
        }
        command.environment().put("PGDATA", data.toString());
        return machine.start(program[0], command);
    }

    String url() {
        return url("postgres");
    }

    String url(String database) {
        return url(port, database);
    }

    /** Returns the address of the server behind a delayed network. */
    String delayedUrl(Duration roundTrip) throws IOException {
        return url(DelayedLink.open(machine, port, roundTrip), "postgres");
    }

    private static String url(int port, String database) {
        return "jdbc:postgresql://" + Machine.HOST + ":" + port + "/" + database + "?user=benchmark";
    }

    void execute(String sql) throws SQLException {
        try (var database = DriverManager.getConnection(url());
                var statement = database.createStatement()) {
            statement.execute(sql);
        }
    }
}
