package io.concord.cli.locks;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.Shell;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ServiceCommandTest {
    @RegisterExtension
    final Shell shell = new Shell();

    @Test
    void an_instance_is_registered_again_until_that_is_refused() {
        shell.logIn("shop", "concord-writer");
        shell.tap().before(request -> {
            if (shell.tap().requests().size() == 4) {
                // With the first rule, the role no longer decides.
                shell.given("rules put staff --group staff --grant read:default:motd");
            }
        });

        assertThat(shell.concord("service register shop --address a --port 1 --metadata zone=b --ttl 3s"))
                .isEqualTo(4);

        assertThat(shell.tap().requests())
                .extracting(request -> request.line() + " " + request.body())
                .hasSize(4)
                .containsOnly("PUT /v1/services/shop/a%3A1?ttl=PT3S"
                        + " {\"address\":\"a\",\"port\":1,\"metadata\":{\"zone\":\"b\"}}");
        assertThat(shell.out.toString().lines()).containsExactly("instance a:1 is registered");
    }

    @Test
    void instances_are_listed() {
        shell.given("service register shop --address a --port 1 --metadata zone=b --once");

        assertThat(shell.concord("service list --healthy")).isZero();

        assertThat(shell.tap().lines()).containsExactly("GET /v1/services?healthy=true");
        assertThat(shell.out.toString().lines())
                .containsExactly(
                        "SERVICE  INSTANCE  ADDRESS  PORT  HEALTHY  METADATA",
                        "shop     a:1       a        1     yes      {\"zone\":\"b\"}");
    }

    @Test
    void services_and_instances_have_names_of_any_text() {
        for (var name : List.of("orders/42", "a+b@example.org", "müller", "my app")) {
            assertThat(shell.run("service", "register", name, "--id", name, "--address", "a", "--port", "1", "--once"))
                    .as(shell.err.toString())
                    .isZero();

            assertThat(shell.run("service", "list", name)).isZero();

            assertThat(shell.rows()).last().asString().startsWith(name + "|" + name + "|a|1|");
        }
    }
}
