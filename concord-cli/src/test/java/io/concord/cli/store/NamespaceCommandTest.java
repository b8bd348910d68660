package io.concord.cli.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.Concord;
import io.concord.cli.console.Terminal;
import io.concord.cli.remote.FakeEndpoints;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NamespaceCommandTest {
    private final StringWriter out = new StringWriter();
    private final List<String> asked = new ArrayList<>();
    private final List<String> bodies = new ArrayList<>();

    private void namespace(int status, String body, String... arguments) {
        try (var endpoints = new FakeEndpoints()) {
            var server = endpoints.open(exchange -> {
                asked.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
                bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                FakeEndpoints.answer(exchange, status, body);
            });
            var words = new ArrayList<>(List.of("namespace"));
            words.addAll(List.of(arguments));
            words.addAll(List.of("--endpoint", server.toString(), "--token", "t"));
            var printer = new PrintWriter(out, true);
            var terminal = Terminal.plain(printer, printer);
            assertThat(Concord.run(terminal, words.toArray(String[]::new)))
                    .as(out.toString())
                    .isZero();
        }
    }

    @Test
    void the_result_is_printed_in_words() {
        namespace(201, "{\"namespace\":\"shop\"}", "create", "shop");
        namespace(200, "{\"namespace\":\"shop\"}", "create", "shop");
        namespace(200, "{\"namespace\":\"shop\"}", "create", "shop", "--default-ttl", "12h");
        namespace(200, "{\"revision\":6,\"deleted\":2}", "clear", "shop");
        namespace(200, "{\"revision\":7,\"existed\":true,\"deleted\":0}", "delete", "shop");
        namespace(200, "{\"revision\":7,\"existed\":false,\"deleted\":0}", "delete", "shop");

        assertThat(out.toString().lines())
                .containsExactly(
                        "namespace 'shop' was created",
                        "namespace 'shop' already exists",
                        "namespace 'shop' already existed; its limits were changed",
                        "namespace 'shop' is empty; it had 2 entries",
                        "namespace 'shop' is deleted, with 0 entries",
                        "namespace 'shop' did not exist");
        assertThat(asked)
                .startsWith(
                        "PUT /v1/namespaces/shop",
                        "PUT /v1/namespaces/shop",
                        "PUT /v1/namespaces/shop",
                        "POST /v1/namespaces/shop/clear");
    }

    @Test
    void a_listed_namespace_is_written_back_from_a_file_of_windows(@TempDir Path directory) throws IOException {
        var listed = "{\"namespace\":\"shop\",\"entries\":2,\"bytes\":9,\"maxEntries\":5}\r\n";
        var file = Files.writeString(directory.resolve("shop.json"), listed, StandardCharsets.UTF_16);

        namespace(200, "{\"namespace\":\"shop\"}", "create", "shop", "--file", file.toString());

        assertThat(bodies).containsExactly(listed);
    }

    @Test
    void a_name_that_does_not_fit_into_a_path_is_sent_in_the_query() {
        namespace(201, "{}", "create", "Shop##NaturalId");
        namespace(200, "{\"revision\":6,\"deleted\":2}", "clear", "a/b");
        namespace(200, "{\"revision\":7,\"existed\":true,\"deleted\":0}", "delete", "..");
        // Of a variable that is not set. The cluster refuses it.
        namespace(200, "{\"revision\":7,\"existed\":true,\"deleted\":0}", "delete", "");

        assertThat(asked)
                .containsExactly(
                        "PUT /v1/namespaces?namespace=Shop%23%23NaturalId",
                        "DELETE /v1/kv?namespace=a%2Fb&prefix=",
                        "DELETE /v1/namespaces?namespace=..",
                        "DELETE /v1/namespaces?namespace=");
    }
}
