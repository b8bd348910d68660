package io.concord.cli.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.Shell;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class DeleteCommandTest {
    @RegisterExtension
    final Shell shell = new Shell();

    @Test
    void an_empty_prefix_is_refused() {
        assertThat(shell.run("delete", "--prefix", "")).isEqualTo(2);

        assertThat(shell.err.toString())
                .contains("--prefix is empty, so it would match every key")
                .contains("--all");
        assertThat(shell.tap().lines()).isEmpty();
    }

    @Test
    void all_deletes_every_entry_of_the_namespace() {
        shell.given("namespace create shop", "put -n shop a 1", "put -n shop b 2");
        shell.given("put carts/1 x", "put carts/2 y", "put motd hello");

        assertThat(shell.run("delete", "-n", "shop", "--all")).isZero();
        assertThat(shell.run("delete", "--prefix", "carts/")).isZero();

        assertThat(shell.tap().lines())
                .containsExactly("DELETE /v1/namespaces/shop/kv?prefix=", "DELETE /v1/kv?prefix=carts%2F");
        assertThat(shell.out.toString().lines()).containsExactly("deleted 2", "deleted 2");
        assertThat(shell.read("/v1/kv/motd")).isEqualTo("hello");
    }
}
