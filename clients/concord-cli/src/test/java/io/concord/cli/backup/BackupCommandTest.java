package io.concord.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpHandler;
import io.concord.cli.Concord;
import io.concord.cli.Shell;
import io.concord.cli.console.Terminal;
import io.concord.core.access.Grant;
import io.concord.core.access.Grantee;
import io.concord.core.access.KeyPattern;
import io.concord.core.access.NamespacePattern;
import io.concord.core.access.Rule;
import io.concord.core.access.Verb;
import io.concord.core.backup.BackupHeader;
import io.concord.core.backup.BackupRecord;
import io.concord.core.backup.BackupWriter;
import io.concord.core.format.FormatLevel;
import io.concord.core.model.Author;
import io.concord.core.model.Entry;
import io.concord.core.model.Key;
import io.concord.core.model.Lifetime;
import io.concord.core.model.Namespace;
import io.concord.core.model.NamespaceSettings;
import io.concord.core.model.Value;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class BackupCommandTest {
    private static final Instant NOW = Instant.parse("2026-11-30T02:15:00Z");

    @TempDir
    Path directory;

    @RegisterExtension
    final Shell shell = new Shell();

    /** {@code BackupFileTest} in the core module covers damage to every bit and a cut at every byte. */
    @Test
    void damaged_and_truncated_backups_are_detected() throws IOException {
        byte[] whole = backup("c1", NOW, 9);
        var file = directory.resolve("a.backup");
        Files.write(file, whole);
        assertThat(concord("verify", file.toString(), "--output", "json")).isZero();
        assertThat(shell.out.toString())
                .contains("\"revision\":9", "\"entries\":1", "\"namespaces\":1", "\"rules\":1", "\"digest\":\"");

        for (int i : new int[] {0, whole.length / 2, whole.length - 1}) {
            byte[] damaged = whole.clone();
            damaged[i] ^= 1;
            Files.write(file, damaged);
            assertThat(concord("verify", file.toString())).as("byte %d", i).isEqualTo(3);
            Files.write(file, Arrays.copyOf(whole, i));
            assertThat(concord("verify", file.toString())).as("cut at %d", i).isEqualTo(3);
        }
        assertThat(shell.err.toString()).contains(file + ": backup has", "Do not restore this file");
        var good = Files.write(directory.resolve("b.backup"), whole);
        assertThat(concord("verify", file.toString(), good.toString(), "--output", "json"))
                .isEqualTo(3);
        assertThat(shell.out.toString()).contains(good.toString());
        assertThat(concord("verify", directory.resolve("none").toString())).isEqualTo(1);
        assertThat(shell.err.toString()).contains("there is no " + directory.resolve("none"));
    }

    @Test
    void a_new_backup_is_complete_and_private_and_named_by_time_and_revision() throws IOException {
        shell.given("put a 1", "put b 2", "rules put staff --group staff --grant read:default:a");

        assertThat(atServer("create", "--dir", directory.toString()))
                .as(shell.err.toString())
                .isZero();

        assertThat(names()).hasSize(1);
        var file = directory.resolve(names().get(0));
        var created =
                Instant.ofEpochMilli(new BackupFile(file).summary().header().createdMillis());
        var second = created.truncatedTo(ChronoUnit.SECONDS).toString();
        assertThat(file).hasFileName("concord-" + second.replaceAll("[-:]", "") + "-r2.backup");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(Files.readAllBytes(file)).isEqualTo(shell.tap().last().answerBytes());
        assertThat(shell.rows()).contains("file|" + file, "revision|2", "created|" + created, "rules|1");
    }

    /** Before JDK 17.0.14, {@code createDirectories} refuses a symbolic link to a directory. */
    @Test
    void the_directory_for_backups_may_be_a_symbolic_link() throws IOException {
        var link = Files.createSymbolicLink(
                directory.resolve("backups"), Files.createDirectory(directory.resolve("volume")));

        assertThat(atServer("create", "--dir", link.toString()))
                .as(shell.err.toString())
                .isZero();

        assertThat(directory.resolve("volume")).isNotEmptyDirectory();
    }

    @Test
    void a_download_that_breaks_is_repeated_from_the_next_node() throws IOException {
        byte[] whole = backup("c1", NOW, 9);
        int[] cut = {0};
        var cutting = node(exchange -> {
            cut[0]++;
            exchange.sendResponseHeaders(200, whole.length);
            exchange.getResponseBody().write(whole, 0, 30);
            exchange.getResponseBody().flush();
        });

        assertThat(concord("create", "--endpoint", cutting + "," + serving(whole), "--dir", directory.toString()))
                .as(shell.err.toString())
                .isZero();

        assertThat(cut).containsExactly(1);
        assertThat(names()).containsExactly("concord-20261130T021500Z-r9.backup");
    }

    @Test
    void an_abandoned_temporary_file_is_deleted_and_a_recent_one_is_kept() throws IOException {
        var abandoned = Files.createFile(directory.resolve(".concord-1.part"));
        Files.setLastModifiedTime(abandoned, FileTime.from(Instant.now().minus(Duration.ofMinutes(61))));
        var onItsWay = Files.createFile(directory.resolve(".concord-2.part"));

        assertThat(atServer("create", "--dir", directory.toString()))
                .as(shell.err.toString())
                .isZero();

        assertThat(abandoned).doesNotExist();
        assertThat(onItsWay).exists();
    }

    @Test
    void a_signal_leaves_no_file_behind() throws Exception {
        byte[] whole = backup("c1", NOW, 9);
        var begun = new CountDownLatch(1);
        var over = new CountDownLatch(1);
        var stalling = node(exchange -> {
            exchange.sendResponseHeaders(200, whole.length);
            exchange.getResponseBody().write(whole, 0, 30);
            exchange.getResponseBody().flush();
            begun.countDown();
            await(over);
        });
        var process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        Concord.class.getName(),
                        "backup",
                        "create",
                        "--endpoint",
                        stalling,
                        "--token",
                        "t",
                        "--dir",
                        directory.toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            assertThat(begun.await(1, TimeUnit.MINUTES)).isTrue();
            assertThat(directory).isDirectoryContaining("glob:**.part");

            process.destroy();

            assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(directory).isEmptyDirectory();
        } finally {
            over.countDown();
            process.destroyForcibly();
        }
    }

    private static void await(CountDownLatch over) {
        try {
            over.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * A backup replaces its target by a rename: {@code /dev/stdout} would become a regular file, and the pipe behind it get
     * nothing.
     */
    @Test
    void a_target_that_is_not_a_regular_file_is_refused() throws IOException {
        var link = Files.createSymbolicLink(directory.resolve("out"), Path.of("/dev/null"));

        for (var target : List.of(link, directory)) {
            assertThat(concord("create", "--endpoint", "http://127.0.0.1:1", "--file", target.toString()))
                    .isEqualTo(2);
            assertThat(shell.err.toString())
                    .contains("--file " + target
                            + " exists and is not a regular file. Choose a new file, or a regular file to");
        }
        assertThat(link).isSymbolicLink();
    }

    @Test
    void a_failed_backup_leaves_no_file_and_deletes_none() throws IOException {
        var old = write(backup("c1", NOW.minus(Duration.ofDays(90)), 1));
        byte[] damaged = backup("c1", NOW, 9);
        damaged[60] ^= 1;

        assertThat(concord("create", "--endpoint", serving(damaged), "--dir", directory.toString(), "--keep-days", "1"))
                .isEqualTo(3);
        assertThat(concord(
                        "create",
                        "--endpoint",
                        serving(Arrays.copyOf(damaged, 40)),
                        "--dir",
                        directory.toString(),
                        "--keep-count",
                        "1"))
                .isEqualTo(3);
        shell.logIn("bob", "concord-reader");
        assertThat(atServer("create", "--dir", directory.toString())).isEqualTo(4);

        assertThat(names()).containsExactly(String.valueOf(old.getFileName()));
    }

    @Test
    void old_backups_of_the_same_cluster_are_deleted_and_other_files_stay() throws IOException {
        shell.settings.setting("concord.cluster.name", "orders");
        shell.given("put greeting hello");
        var first = directory.resolve("first");
        shell.given("backup create --file " + first);
        var cluster = new BackupFile(first).summary().header().clusterId();
        Files.delete(first);
        var now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        var ancient = write(backup(cluster, now.minus(Duration.ofDays(40)), 1));
        var old = write(backup(cluster, now.minus(Duration.ofDays(9)), 2));
        var young = write(backup(cluster, now.minus(Duration.ofDays(2)), 3));
        var foreign = write(backup("c2", now.minus(Duration.ofDays(50)), 4));
        var broken = Files.write(directory.resolve("concord-20200101T000000Z-r1.backup"), new byte[3]);
        var other = Files.write(directory.resolve("notes.txt"), new byte[3]);

        assertThat(atServer("create", "--dir", directory.toString(), "--keep-days", "7", "--keep-count", "3"))
                .isZero();

        assertThat(ancient).doesNotExist();
        assertThat(old).as("one of the newest three").exists();
        assertThat(young).exists();
        assertThat(foreign).exists();
        assertThat(broken).exists();
        assertThat(other).exists();
        assertThat(atServer("create", "--dir", directory.toString(), "--keep-days", "7"))
                .isZero();
        assertThat(old).doesNotExist();
        assertThat(young).exists();
        assertThat(atServer("create", "--dir", directory.toString(), "--keep-count", "1"))
                .isZero();
        assertThat(young).doesNotExist();

        assertThat(concord("list", "--dir", directory.toString())).isZero();
        assertThat(shell.out.toString().lines()).hasSize(4).first().asString().startsWith("NAME");
        assertThat(shell.out.toString())
                .contains(
                        "damaged",
                        names().stream()
                                .filter(name -> name.startsWith("concord-"))
                                .max(String::compareTo)
                                .orElseThrow(),
                        "orders")
                .doesNotContain("notes.txt");
    }

    @Test
    void the_list_describes_each_backup_and_marks_incomplete_ones() throws IOException {
        var whole = write(backup("c1", NOW, 9));
        var cut = write(backup("c1", NOW.minusSeconds(1), 8));
        Files.write(cut, Arrays.copyOf(Files.readAllBytes(cut), 200));

        assertThat(concord("list", "--dir", directory.toString())).isZero();

        assertThat(shell.out.toString().lines())
                .satisfiesExactly(
                        heading -> assertThat(heading.split(" +"))
                                .containsExactly("NAME", "CREATED", "REVISION", "ENTRIES", "RULES", "BYTES", "CLUSTER"),
                        first -> assertThat(first.split(" +"))
                                .containsExactly(
                                        String.valueOf(whole.getFileName()),
                                        NOW.toString(),
                                        "9",
                                        "1",
                                        "1",
                                        Long.toString(Files.size(whole)),
                                        "orders"),
                        second -> assertThat(second.split(" +"))
                                .containsExactly(
                                        String.valueOf(cut.getFileName()), "-", "-", "-", "-", "200", "damaged"));
        assertThat(concord("list", "--dir", directory.toString(), "--output", "json"))
                .isZero();
        assertThat(shell.out.toString())
                .contains("\"entries\":1,\"rules\":1,", "backup has no valid end: the file is incomplete or damaged");
    }

    @Test
    void invalid_combinations_of_options_are_refused() {
        assertThat(concord("create", "--endpoint", "http://127.0.0.1:1", "--file", "x", "--keep-days", "1"))
                .isEqualTo(2);
        assertThat(concord("create", "--endpoint", "http://127.0.0.1:1", "--dir", "x", "--keep-count", "0"))
                .isEqualTo(2);
        assertThat(concord("create", "--endpoint", "http://127.0.0.1:1")).isEqualTo(2);
    }

    @Test
    void a_restore_begins_sends_all_records_and_finishes_with_the_totals() throws IOException {
        var file = write(backup("c1", NOW, 9));
        shell.given("put replaced 1");

        assertThat(atServer("restore", file.toString(), "--force", "--output", "json"))
                .as(shell.err.toString())
                .isZero();

        var restore = "/v1/cluster/restore/"
                + shell.tap().requests().get(0).answerJson().get("id");
        assertThat(heard()).hasSize(3);
        assertThat(heard().get(0))
                .startsWith("POST /v1/cluster/restore {\"revision\":9,")
                .contains("\"force\":true");
        assertThat(heard().get(1)).startsWith("PUT " + restore + "/0 ").contains("greeting");
        assertThat(heard().get(2))
                .startsWith("POST " + restore + "/finish {\"entries\":1,\"namespaces\":1")
                .contains("\"rules\":1");
        assertThat(shell.out.toString()).contains("\"revision\":1000000009", "\"rules\":1,\"rulesLeftOut\":0");
        assertThat(shell.read("/v1/kv/greeting")).isEqualTo("hello");
        assertThat(shell.http("GET", "/v1/kv/replaced", "").statusCode()).isEqualTo(404);
    }

    @Test
    void a_restore_reports_which_access_rules_are_in_force() throws IOException {
        var file = write(backup("c1", NOW, 9)).toString();
        var withoutRules = directory.resolve("empty.backup").toString();
        shell.given("backup create --file " + withoutRules);

        assertThat(atServer("restore", file)).isZero();
        assertThat(shell.out.toString())
                .contains("The cluster had no access rules; those of the backup are now in force.")
                .doesNotContain("ignored. See");
        assertThat(atServer("restore", file, "--force")).isZero();
        assertThat(shell.out.toString())
                .contains("The cluster keeps its access rules; those of the backup were ignored. See");
        assertThat(shell.out.toString().lines()).anyMatch(line -> line.matches("rulesLeftOut +1"));
        assertThat(atServer("restore", withoutRules, "--force")).isZero();
        assertThat(shell.out.toString()).contains("The backup has no access rules; the cluster keeps its own.");
    }

    @Test
    void a_refused_restore_is_cancelled_and_a_damaged_backup_is_not_sent() throws IOException {
        var file = write(backup("c1", NOW, 9));
        shell.settings.setting("concord.limits.store-bytes-max", "1");
        // The store accepts writes until it is above its limit.
        shell.given("put filler 1");

        assertThat(atServer("restore", file.toString(), "--force")).isEqualTo(4);

        assertThat(heard()).hasSize(3);
        assertThat(heard().get(2)).startsWith("DELETE /v1/cluster/restore/");
        assertThat(shell.err.toString()).contains("(storage-full, 507)");
        assertThat(shell.json("GET", "/v1/cluster/restore", "")).doesNotContainKey("restore");
        byte[] damaged = Files.readAllBytes(file);
        damaged[damaged.length - 1] ^= 1;
        Files.write(file, damaged);
        assertThat(atServer("restore", file.toString())).isEqualTo(3);
        assertThat(heard()).hasSize(3);
    }

    @Test
    void the_restore_of_a_lost_client_can_be_cancelled() throws IOException {
        var first = beginRestore();
        assertThat(atServer("restore", "--abort")).as(shell.err.toString()).isZero();
        assertThat(shell.out.toString())
                .contains("restore " + first + " was cancelled; none of its entries are in the store");

        var second = beginRestore();
        assertThat(atServer("restore", "--abort", "--output", "json")).isZero();
        assertThat(shell.out.toString().strip()).isEqualTo("{\"aborted\":true,\"id\":" + second + "}");

        assertThat(shell.tap().lines()).startsWith("GET /v1/cluster/restore", "DELETE /v1/cluster/restore/" + first);
    }

    @Test
    void an_abort_succeeds_if_no_restore_is_running_or_it_has_just_ended() throws IOException {
        assertThat(atServer("restore", "--abort")).isZero();
        assertThat(shell.out.toString().strip()).isEqualTo("no restore is running");

        var id = beginRestore();
        shell.tap().before(request -> {
            if (request.line().startsWith("DELETE")) {
                shell.http("DELETE", "/v1/cluster/restore/" + id, "");
            }
        });
        assertThat(atServer("restore", "--abort")).isZero();
        assertThat(shell.out.toString().strip()).isEqualTo("no restore is running");
    }

    @Test
    void a_restore_continues_with_a_renewed_token() throws IOException {
        var file = Files.write(directory.resolve("a.backup"), backup("c1", NOW, 9));
        var token = Files.writeString(directory.resolve("token"), shell.store().token());
        var renewed = shell.token("renewed", "concord-admin");
        shell.tap().before(request -> {
            try {
                Files.writeString(token, renewed);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        var words = List.of(
                "backup",
                "restore",
                file.toString(),
                "--token-file=" + token,
                "--endpoint=" + shell.tap().endpoint());

        assertThat(shell.piped(InputStream.nullInputStream(), words))
                .as("%s", shell.err)
                .isZero();

        assertThat(shell.tap().last().header("Authorization")).isEqualTo("Bearer " + renewed);
    }

    @Test
    void a_restore_takes_either_a_file_or_the_option_abort() {
        assertThat(concord("restore")).isEqualTo(2);
        assertThat(concord("restore", "a.backup", "--abort")).isEqualTo(2);
        assertThat(concord("restore", "--abort", "--force")).isEqualTo(2);
    }

    /** Begins a restore like a client that is lost afterwards, and returns its id. */
    private String beginRestore() {
        return shell.json("POST", "/v1/cluster/restore", "{\"revision\":9,\"clusterTimeMillis\":5000}")
                .getJsonNumber("id")
                .toString();
    }

    private List<String> names() throws IOException {
        try (var files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .sorted()
                    .toList();
        }
    }

    private Path write(byte[] backup) throws IOException {
        var temporary = Files.write(directory.resolve("new"), backup);
        var header = new BackupFile(temporary).summary().header();
        return Files.move(temporary, directory.resolve(BackupDirectory.name(header)));
    }

    /** Returns a backup with one access rule and one entry. */
    static byte[] backup(String clusterId, Instant created, long revision) throws IOException {
        var out = new ByteArrayOutputStream();
        var header = new BackupHeader(clusterId, "orders", "n1", "1.2.3", created.toEpochMilli(), revision, 5_000);
        var writer = BackupWriter.begin(out, header, FormatLevel.FIRST);
        var everything = new Grant(NamespacePattern.ALL, KeyPattern.ALL, Set.of(Verb.READ));
        writer.write(
                new BackupRecord.Rule(new Rule("staff", List.of(new Grantee.Group("staff")), List.of(everything))));
        writer.write(new BackupRecord.Space(Namespace.DEFAULT, NamespaceSettings.NONE));
        writer.write(new BackupRecord.Stored(new Entry(
                new Key("greeting"),
                Value.of("hello".getBytes(StandardCharsets.UTF_8), "text/plain"),
                1,
                1,
                1,
                new Author("", "alice"),
                0,
                Lifetime.FOREVER)));
        writer.finish();
        return out.toByteArray();
    }

    /** Starts a node that sends these bytes as its backup, even if they are damaged. */
    private String serving(byte[] bytes) throws IOException {
        return node(exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(bytes);
        });
    }

    private String node(HttpHandler handler) {
        return shell.endpoints.open(handler).toString();
    }

    /** Runs a command against the server. */
    private int atServer(String... arguments) {
        var all = new ArrayList<>(List.of(arguments));
        all.addAll(shell.access());
        return concord(all.toArray(String[]::new));
    }

    /** Returns each request with its body. */
    private List<String> heard() {
        return shell.tap().requests().stream()
                .map(request -> request.line() + " " + request.body())
                .toList();
    }

    private int concord(String... arguments) {
        shell.out.getBuffer().setLength(0);
        shell.err.getBuffer().setLength(0);
        var terminal = Terminal.plain(shell.out, shell.err);
        return Concord.run(terminal, withCommand(arguments));
    }

    private static String[] withCommand(String... arguments) {
        var all = new ArrayList<>(List.of("backup"));
        all.addAll(List.of(arguments));
        return all.toArray(String[]::new);
    }
}
