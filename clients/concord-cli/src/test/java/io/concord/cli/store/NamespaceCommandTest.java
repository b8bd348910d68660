package io.concord.cli.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.Shell;
import io.concord.cli.Tap;
import io.concord.cli.console.ExitCodes;
import io.concord.client.internal.ConcordClient;
import io.concord.core.model.Evictable;
import io.concord.core.model.Namespace;
import io.concord.core.operation.DataOperation.OpenCache;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamespaceCommandTest {
    @RegisterExtension
    final Shell shell = new Shell();

    private void namespace(String arguments) {
        assertThat(shell.concord("namespace " + arguments))
                .as(shell.err.toString())
                .isZero();
    }

    @Test
    void a_default_time_to_live_says_where_it_has_no_effect() {
        shell.given("namespace create data", "namespace create rates --evictable true");
        namespace("update data --default-ttl 5s");
        assertThat(shell.err.toString()).isEmpty();

        namespace("update rates --default-ttl 5s");
        assertThat(shell.err.toString()).contains("no effect where an application sets a time to live");

        shell.json("POST", "/v1/caches/reports", """
    {"id":"1fc1d71416dcc798","application":"shop","number":1,"caches":[{"namespace":"rates","mode":"shared","counts":{},
     "settings":[{"name":"time-to-live","value":"1h","origin":"application"}]}]}""");
        namespace("update rates --default-ttl 5s");
        assertThat(shell.err.toString()).contains("application 'shop' has time-to-live=1h", "concord cache max-age");

        shell.json("PUT", "/v1/caches/max-age?namespace=rates", "{\"maxAge\":\"5s\"}");
        assertThat(shell.read("/v1/caches?namespace=rates")).contains("\"overriddenBy\":\"max-age\"");
    }

    @ParameterizedTest
    @CsvSource({"max-entries, maxEntries, maxBytes", "max-size, maxBytes, maxEntries"})
    void remove_limit_removes_one_limit_of_both_the_application_and_the_operator(
            String limit, String removed, String kept) {
        try (var application = (ConcordClient) shell.store().connect()) {
            application
                    .configure(new OpenCache(new Namespace("carts"), Evictable.NO, Optional.of(5L), Optional.of(5000L)))
                    .join();
        }
        shell.given("namespace update carts --max-entries 7 --max-bytes 7000 --default-ttl 1h");

        namespace("remove-limit carts " + limit);

        var space = shell.json("GET", "/v1/namespaces/carts", "");
        assertThat(space).doesNotContainKey(removed);
        assertThat(space.getJsonObject("application")).containsOnlyKeys(kept, "evictable");
        assertThat(space.getJsonObject("operator")).containsOnlyKeys(kept, "defaultTtl");
    }

    @Test
    void remove_limit_refuses_an_unknown_limit_and_creates_no_namespace() {
        assertThat(shell.concord("namespace remove-limit carts max-entries")).isEqualTo(ExitCodes.NOT_FOUND);
        assertThat(shell.concord("namespace remove-limit carts entries")).isNotZero();

        assertThat(shell.err.toString()).contains("give max-entries or max-size");
        assertThat(shell.read("/v1/namespaces")).doesNotContain("carts");
    }

    @Test
    void the_result_is_printed_in_words() {
        namespace("create shop");
        namespace("create shop");
        namespace("create shop --default-ttl 12h");
        shell.given("put -n shop a 1", "put -n shop b 2");
        namespace("clear shop");
        namespace("delete shop");
        namespace("delete shop");

        assertThat(shell.out.toString().lines())
                .containsExactly(
                        "namespace 'shop' was created",
                        "namespace 'shop' already exists",
                        "namespace 'shop' already existed; its limits were changed",
                        "namespace 'shop' is empty; it had 2 entries",
                        "namespace 'shop' is deleted, with 0 entries",
                        "namespace 'shop' did not exist");
        assertThat(shell.tap().lines())
                .startsWith(
                        "PUT /v1/namespaces/shop",
                        "PUT /v1/namespaces/shop",
                        "PUT /v1/namespaces/shop",
                        "GET /v1/caches",
                        "POST /v1/namespaces/shop/clear");
    }

    @Test
    void a_listed_namespace_is_written_back_from_a_file_of_windows(@TempDir Path directory) throws IOException {
        var listed = "{\"namespace\":\"shop\",\"entries\":2,\"bytes\":9,\"maxEntries\":5}\r\n";
        var file = Files.writeString(directory.resolve("shop.json"), listed, StandardCharsets.UTF_16);

        namespace("create shop --file " + file);

        assertThat(shell.tap().requests()).extracting(Tap.Request::body).containsExactly(listed);
        assertThat(shell.read("/v1/namespaces")).contains("\"maxEntries\":5");
    }

    @Test
    void a_name_that_does_not_fit_into_a_path_is_sent_in_the_query() {
        shell.given("namespace create a/b", "namespace create ..");

        namespace("create Shop##NaturalId");
        namespace("clear a/b");
        namespace("delete ..");
        // Of a variable that is not set.
        assertThat(shell.run("namespace", "delete", "")).isEqualTo(4);

        assertThat(shell.tap().lines())
                .containsExactly(
                        "PUT /v1/namespaces?namespace=Shop%23%23NaturalId",
                        "DELETE /v1/kv?namespace=a%2Fb&prefix=",
                        "DELETE /v1/namespaces?namespace=..",
                        "DELETE /v1/namespaces?namespace=");
    }

    @Test
    void an_update_keeps_the_other_settings() {
        shell.given("namespace create a/b --default-ttl 1h --max-bytes 900");

        namespace("update a/b --evictable true");
        namespace("update a/b --max-entries 5");
        assertThat(shell.read("/v1/namespaces"))
                .contains("\"defaultTtl\":\"PT1H\",\"maxEntries\":5,\"maxBytes\":900,\"evictable\":true");

        namespace("update a/b --evictable unset --default-ttl never --max-bytes 0");
        assertThat(shell.read("/v1/namespaces")).contains("\"bytes\":0,\"maxEntries\":5,\"hits\"");
    }

    @Test
    void an_update_of_limits_sends_only_members_that_released_servers_know() {
        shell.given("namespace create shop --max-bytes 900");

        namespace("update shop --max-entries 5");

        assertThat(shell.tap().requests())
                .extracting(Tap.Request::body)
                .endsWith("{\"maxBytes\":900,\"maxEntries\":5}");
    }

    @Test
    void an_update_needs_a_setting_and_an_existing_namespace() {
        assertThat(shell.concord("namespace update shop")).isNotZero();
        assertThat(shell.concord("namespace update shop --evictable true")).isEqualTo(ExitCodes.NOT_FOUND);

        assertThat(shell.err.toString()).contains("give --default-ttl", "'shop' does not exist");
    }

    @Test
    void the_list_shows_the_use_of_a_cache() {
        shell.given("namespace create shop --evictable true", "put -n shop a 1", "get -n shop a", "get -n shop a");
        shell.concord("get -n shop b");

        namespace("list");

        assertThat(shell.out.toString())
                .contains("EVICTABLE  HITS  MISSES  EVICTIONS")
                .containsPattern("shop +1 .* yes +2 +1 +0");
    }
}
