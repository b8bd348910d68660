package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The process of an SQL database with a temporary directory. Closing it deletes the data. */
abstract class DatabaseServer implements AutoCloseable {
    static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

    final Path directory = Files.createTempDirectory("concord-database");

    DatabaseServer() throws IOException {}

    /** Returns the JDBC URL, which includes the user. */
    abstract String url();

    abstract ServerProcess server();

    /** Waits until the server accepts connections. */
    final void awaitReady() {
        await().atMost(Clusters.START_TIMEOUT)
                .ignoreExceptions()
                .failFast(() -> {
                    assertThat(server().isAlive()).as(Files.readString(log())).isTrue();
                })
                .untilAsserted(() -> DriverManager.getConnection(url()).close());
    }

    final void execute(String sql) throws SQLException {
        try (var connection = DriverManager.getConnection(url());
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    final void awaitSuccess(ServerProcess program) throws IOException, InterruptedException {
        int exitCode = program.process().waitFor();
        assertThat(exitCode).as(Files.readString(log())).isZero();
    }

    final Path log() {
        return directory.resolve("log.txt");
    }

    /** Searches the given folders for a program, and then the {@code PATH}. */
    static Optional<Path> folderOf(String program, Stream<String> folders) {
        var path = Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1));
        return Stream.concat(folders, path)
                .map(Path::of)
                .filter(folder -> Files.isExecutable(folder.resolve(program)))
                .findFirst();
    }

    @Override
    public final void close() throws IOException {
        ServerProcess.close(List.of(server()));
        Clusters.delete(directory);
    }
}
