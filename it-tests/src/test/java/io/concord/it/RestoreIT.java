package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.keys.TokenGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests one backup and one restore on a running store. {@link BackupIT} covers large stores, faults and scripts. */
@OnBothHosts
class RestoreIT {
    private static final int ENTRIES = 2_000;
    private static final String RANGE = "/v1/kv?prefix=restore/";

    private final Host host;

    RestoreIT(Host host) {
        this.host = host;
    }

    @Test
    void a_restore_brings_back_deleted_entries_and_removes_later_ones(@TempDir Path directory) throws IOException {
        checkRestore(host, directory, "backup", "create");
    }

    /** @param command creates the backup */
    static void checkRestore(Host host, Path directory, String... command) throws IOException {
        var admin = host.client("n1", TokenGroup.ADMIN);
        var shell = Shell.of(host, TokenGroup.ADMIN);
        ManyEntries.put(admin, "default", i -> "restore/" + i, ENTRIES, "kept");
        var options = Stream.of("--dir", directory.toString(), "--output", "json");
        var created = shell.concord(Stream.concat(Stream.of(command), options).toArray(String[]::new));
        assertThat(created.exitCode()).as(created.err()).isZero();
        var file = Client.json(created.out()).getString("file");
        assertThat(shell.concord("backup", "list", "--dir", directory.toString())
                        .out())
                .contains(Path.of(file).getFileName().toString());
        var cursor = Client.json(admin.send("GET", RANGE + "&limit=1", null)).getString("cursor");
        assertThat(admin.send("DELETE", RANGE, null).statusCode()).isEqualTo(200);
        assertThat(admin.put("restore/later", "x").statusCode()).isEqualTo(201);

        var restored = shell.concord("backup", "restore", file, "--force");

        assertThat(restored.exitCode()).as(restored.err()).isZero();
        for (var endpoint : host.endpoints()) {
            var client = new Client(endpoint, host.token(TokenGroup.READER));
            var range = Client.json(client.send("GET", RANGE + "&limit=1", null));
            assertThat(range.getInt("count")).isEqualTo(ENTRIES);
            assertThat(Client.text(client.get("restore/" + (ENTRIES - 1)))).isEqualTo("kept");
            assertThat(client.get("restore/later").statusCode()).isEqualTo(404);
            var next = client.send("GET", RANGE + "&limit=1&cursor=" + cursor, null);
            assertThat(next.statusCode()).as("a page from before the restore").isEqualTo(410);
            assertThat(Client.code(next)).isEqualTo("compacted");
        }
    }
}
