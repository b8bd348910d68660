package io.concord.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.Concord;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.Terminal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigDirectoryTest {
    @RegisterExtension
    static final Transfers CONCORD = new Transfers();

    private static final String IMPORT = "import --format config-server";
    private static final String TEXT =
            "# why\r\nz: 1.10\r\na: no\r\n---\r\nspring.config.activate.on-profile: '!test & eu'\r\na: 2\r\n";
    private final Path directory;

    ConfigDirectoryTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @ParameterizedTest
    @CsvSource({
        "application.yml config/application-eu-west.yaml, application/application.yml application/application-eu-west.yaml",
        "orders.yml team/orders-prod.yml, orders/application.yml orders/application-prod.yml",
        "a-b/application.yml a-b-dev.yml c-d/c-d.yml, a-b/application.yml a-b/application-dev.yml c-d/application.yml",
        "a.yml a-eu.yml application-eu.yml, a/application.yml a/application-eu.yml application/application-eu.yml"
    })
    void files_are_stored_whole_in_one_commit(String files, String entries) throws IOException {
        write(files, TEXT);

        assertThat(CONCORD.run(IMPORT + " --dry-run", directory).ok()).contains("+# why");
        assertThat(CONCORD.values()).isEmpty();
        CONCORD.run(IMPORT, directory).ok();

        assertThat(CONCORD.values())
                .containsOnlyKeys(
                        Stream.of(entries.split(" ")).map("config/"::concat).toList());
        assertThat(CONCORD.values().values()).containsOnly(TEXT);
        assertThat(CONCORD.entries("default").values().stream()
                        .map(entry -> entry.get("revision"))
                        .distinct())
                .hasSize(1);
    }

    @Test
    void a_pipeline_names_ambiguous_applications_once() throws IOException {
        write("shop.yml shop-admin.yml vets-service-prod.yml", TEXT);
        write("api-gateway.yml", "spring.application.name: api-gateway");

        assertThat(CONCORD.run(IMPORT, directory).failed(2))
                .contains(
                        "--application 'shop-admin' for application 'shop-admin'",
                        "--application 'shop' for application 'shop' with profile 'admin'",
                        "--application 'vets-service' for application 'vets-service' with profile 'prod'");
        assertThat(CONCORD.values()).isEmpty();
        CONCORD.run(IMPORT + " --application shop,shop-admin --application vets-service", directory)
                .ok();

        assertThat(CONCORD.values())
                .containsKeys("config/shop-admin/application.yml", "config/vets-service/application-prod.yml");
        assertThat(CONCORD.run(IMPORT, directory).ok()).contains("4 unchanged");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {profile}               | a.yml dev/a.yml eu/b-c.yml eu/application.yml | a/@ a/@-dev b-c/@-eu @/@-eu
            /{application}/,shared  | a/application.yml a/a-eu.yml shared/application.yml | a/@ a/@-eu @/@
            {application}/{profile} | a/dev/application.yml a/eu/a-eu.yml a/a.yml   | a/@-dev a/@-eu
            t*/env-{profile}        | team/env-eu/a.yml old/env-eu/a.yml            | a/@-eu
            **                      | dev/a.yml x/y/application.yml                 | a/@ @/@
            """)
    void search_paths_give_folders_their_meaning(String paths, String files, String entries) throws IOException {
        write(files, TEXT);

        CONCORD.run(IMPORT + " --search-paths " + paths, directory).ok();

        assertThat(CONCORD.values())
                .containsOnlyKeys(Stream.of(entries.replace("@", "application").split(" "))
                        .map("config/%s.yml"::formatted)
                        .toList());
        assertThat(CONCORD.run(IMPORT + " --search-paths " + paths, directory).ok())
                .contains("0 created, 0 updated");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --prune                                | dev/billing.yml           | 2 | --search-paths '{profile}'
            --prune                                | a/prod/application.yml    | 2 | --search-paths '{profile}'
            --search-paths {label}                 | main/a.yml                | 2 | not supported
            --search-paths {application}-{profile} | a-b-c/application.yml     | 2 | can be for
            --search-paths {application}           | a/b.yml                   | 1 | another application
            --search-paths {profile}               | prod/a.yml prod/a-eu.yml  | 1 | another application or profile
            """)
    void an_unclear_folder_is_refused(String options, String files, int code, String message) throws IOException {
        write(files, TEXT);

        assertThat(CONCORD.run(IMPORT + " " + options, directory).failed(code)).contains(message);
        assertThat(CONCORD.values()).isEmpty();
    }

    @Test
    void a_guess_names_the_other_reading() throws IOException {
        write("application-gateway.yml asia/billing.yml orders.yml orders-prod-eu.yml application-form-dev.yml", TEXT);
        write("application-form.yml", "spring.application.name: application-form");

        assertThat(CONCORD.run(IMPORT + " --application orders-prod-eu", directory)
                        .err())
                .contains("give --application 'application-gateway'", "give --application 'orders'", "'asia'. Give");
        CONCORD.run(IMPORT + " --prune --application application-gateway,orders", directory)
                .ok();

        assertThat(CONCORD.values())
                .hasSize(6)
                .containsKeys(
                        "config/application-gateway/application.yml",
                        "config/orders/application-prod-eu.yml",
                        "config/application-form/application-dev.yml");
    }

    @Test
    void a_terminal_asks_until_it_has_an_answer() throws IOException {
        write("orders-asia.yml vets-service.yml vets-service-asia.yml", TEXT);

        assertThat(answering("2\n")).isEqualTo(1);
        assertThat(CONCORD.values()).isEmpty();
        assertThat(answering("7\n2\n1\n")).isZero();

        assertThat(CONCORD.values())
                .containsOnlyKeys(
                        "config/orders/application-asia.yml",
                        "config/vets-service/application.yml",
                        "config/vets-service/application-asia.yml");
    }

    @Test
    void prune_deletes_only_whole_files() throws IOException {
        write("orders.yml", TEXT);
        CONCORD.given("config/gone/application.yml", "a: 1", "config/orders/application-dev.yml", "a: 1");
        CONCORD.shell.http("PUT", "/v1/kv/config/orders/limit?ttl=1h&tag=t", "{ \"a\": 1.10 }");
        var revision = CONCORD.entry("config/orders/limit").get("revision");

        var ended = CONCORD.run(IMPORT + " --prune", directory);

        assertThat(ended.ok()).contains("1 created, 0 updated, 2 deleted, 0 unchanged");
        assertThat(ended.err()).contains("override the files: 'config/orders/limit'");
        assertThat(CONCORD.entry("config/orders/limit")).containsEntry("revision", revision);
    }

    @Test
    void prune_does_not_lose_a_concurrent_write() throws IOException {
        write("orders.yml", TEXT);
        CONCORD.given("config/a/application.yml", "a: 1", "config/b/application.yml", "a: 1");
        var requests = new AtomicInteger();
        CONCORD.shell.tap().before(request -> CONCORD.given("config/c/limit", "v" + requests.incrementAndGet()));

        CONCORD.run(IMPORT + " --prune", directory).failed(ExitCodes.REFUSED);

        assertThat(CONCORD.values()).hasSize(3).containsEntry("config/c/limit", "v" + requests.get());
    }

    @Test
    void all_mistakes_are_named_before_the_first_write() throws IOException {
        assertThat(CONCORD.run(IMPORT + " --prune", directory).failed(1)).contains("no entries");
        write("orders.yml old/orders.yml", TEXT);
        write("bad/a.yml", "a: 1\na: 2");
        write("bad/b.properties", "spring.config.activate.on-profile=a & b | c");

        assertThat(CONCORD.run(IMPORT, directory).failed(1)).contains("'bad/a.yml': line 2", "'bad/b.properties'");
        assertThat(CONCORD.run(IMPORT + " --exclude bad", directory).failed(1))
                .contains("'old/orders.yml' and 'orders.yml'");
        assertThat(CONCORD.run(IMPORT + " --exclude typo", directory).failed(2)).contains("matches nothing");
        assertThat(CONCORD.values()).isEmpty();
        assertThat(CONCORD.run(IMPORT + " --exclude bad/ --exclude ./old/orders.yml", directory)
                        .ok())
                .contains("1 created");
    }

    @Test
    void missing_features_are_named_without_values() throws IOException {
        write("orders.yml logback.xml", "password: '{cipher}c0ffee'\nspring.config.import: [more.yml]");
        Files.writeString(directory.resolve("shop.properties"), "a=grüß", StandardCharsets.ISO_8859_1);

        assertThat(CONCORD.run(IMPORT, directory).err())
                .contains("'password' has a {cipher}", "is not followed", "'logback.xml'", "ISO 8859-1")
                .doesNotContain("c0ffee");
        assertThat(CONCORD.values()).hasSize(2).containsEntry("config/shop/application.properties", "a=grüß");
    }

    @Test
    void diff_compares_whole_files() throws IOException {
        var diff = "diff config/orders/application.yml --file -";
        assertThat(CONCORD.piped("a: 1\n", diff).ok()).contains("created");
        CONCORD.shell.http(
                "PUT",
                "/v1/kv/config/orders/application.yml?ttl=1h&tag=t",
                "a: 1\n",
                "Content-Type",
                "application/yaml");
        write("orders.yml", "a: 2\n");

        assertThat(CONCORD.piped("a: 1\n", diff).ok()).isEmpty();
        assertThat(CONCORD.piped("a: 2\n", diff).ok()).contains("-a: 1\n+a: 2").doesNotContain("tags", "content type");
        assertThat(CONCORD.run("diff --format config-server --file", directory).ok())
                .contains("-a: 1\n+a: 2");
        assertThat(CONCORD.run("diff --prefix config/orders/ --file", directory.resolve("orders.yml"))
                        .err())
                .contains("give its key");
    }

    @Test
    void a_plain_import_of_such_a_directory_names_the_format() throws IOException {
        write("application.yml", TEXT);
        assertThat(CONCORD.run("import --prefix config/shop/", directory).err()).isEmpty();
        write("orders.yml", TEXT);

        assertThat(CONCORD.run("import --prefix config/", directory).err()).contains("--format config-server");
        assertThat(CONCORD.values()).containsKey("config/orders.yml");
    }

    @Test
    void the_stream_of_an_empty_prefix_always_has_its_headers() {
        for (int i = 0; i < 100; i++) {
            assertThat(CONCORD.shell
                            .http("GET", "/v1/kv?prefix=config/", "", "Accept", "application/x-ndjson")
                            .headers()
                            .firstValue("Concord-Count"))
                    .contains("0");
        }
    }

    private void write(String names, String text) throws IOException {
        for (var name : names.split(" ", -1)) {
            Files.createDirectories(directory.resolve(name).getParent());
            Files.writeString(directory.resolve(name), text);
        }
    }

    private int answering(String answers) {
        var output = new PrintWriter(new StringWriter());
        var words = new ArrayList<>(List.of("import", directory.toString(), "--format", "config-server"));
        words.addAll(CONCORD.shell.access());
        return Concord.run(
                new Terminal(output, output, false, false, false, false, new BufferedReader(new StringReader(answers))),
                words.toArray(String[]::new));
    }
}
