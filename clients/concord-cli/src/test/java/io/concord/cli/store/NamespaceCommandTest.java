package io.concord.cli.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.Shell;
import io.concord.cli.Tap;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class NamespaceCommandTest {
    @RegisterExtension
    final Shell shell = new Shell();

    private void namespace(String arguments) {
        assertThat(shell.concord("namespace " + arguments))
                .as(shell.err.toString())
                .isZero();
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
}
