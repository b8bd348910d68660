package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows the page for one server on Podman. Each host is an address of the isolated machine, with a network of its own. A firewall
 * lets containers reach each other only at their published ports.
 */
@Tag("long")
class SingleContainerIT {
    private static final String GROW = "Grow to three members";

    private final Runbook page = Runbook.of(SingleServerPage.DOCUMENT);
    private final List<String> install = page.block("Or install in a container");

    @AutoClose
    private final Podman podman = new Podman(Clusters.emptied("single-container"));

    private final ContainerOperator operator = new ContainerOperator(podman);
    private final OperatorShell shell = operator.shell;

    @AutoClose
    private final SingleServerPage steps = new SingleServerPage(shell, operator.directory.resolve("shop"));

    SingleContainerIT() throws IOException {}

    @Test
    void an_application_caches_across_a_kill_a_lost_volume_and_the_growth_to_three_hosts() throws IOException {
        podman.buildImage();
        createHosts();
        assertThat(InitIT.commands(shell.run(install.subList(0, 2)))).containsSequence(install.subList(2, 4));
        onHost(1).run(install.subList(2, 4));
        steps.connectApplication();
        steps.checkAndBackUp();

        podman.run("restart", "--time=0", "concord-n1");
        podman.awaitReady("concord-n1");
        steps.assertApplicationCaches();

        shell.run(page.block("After a lost disk", 1));
        onHost(1).run(install.get(3));
        steps.restore();
        steps.assertApplicationCaches();

        grow();
        steps.assertApplicationCaches();
        assertThat(shell.run("concord status")).contains("10.0.0.1:7800", "10.0.0.2:7800", "10.0.0.3:17800");
        podman.run("stop", "--time=0", "concord-n1");
        shell.run("concord put greeting hello --endpoint https://10.0.0.3:9443");
    }

    /** The third member publishes its port under another number. */
    private void grow() throws IOException {
        var printed = InitIT.commands(shell.run(page.block(GROW, 0).get(0) + ":17800"));
        onHost(2).run(printed.subList(0, 2));
        onHost(3)
                .replace("17800:17800", "17800:7800 -e CONCORD_CLUSTER_PORT=7800")
                .run(printed.subList(2, 4));
        shell.run(page.block(GROW, 1));
    }

    private void createHosts() throws IOException {
        for (int host = 1; host <= 3; host++) {
            shell.run("ip address add 10.0.0." + host + "/32 dev lo");
            podman.run("network", "create", "--disable-dns", "host" + host);
        }
        shell.run("iptables -t mangle -A FORWARD -m conntrack ! --ctstate DNAT -j DROP");
    }

    private OperatorShell onHost(int host) {
        return shell.in(operator.directory)
                .replace(" -p ", " -p 10.0.0." + host + ":")
                .replace("--detach", "--detach --network host" + host);
    }
}
