package io.concord.it;

import static io.concord.it.ComposeMembers.IDS;
import static io.concord.it.ComposeMembers.eventually;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the manual's commands for compose on Podman, with the real image. */
@Tag("long")
class ComposeIT {
    private static final String COMPOSE = "podman compose -f concord-cluster/compose.yaml ";
    private static final String GREETING = "/v1/kv/greeting";

    private static Podman podman;

    private ContainerOperator operator;
    private OperatorShell shell;
    private Path folders;
    private ComposeMembers members;

    @BeforeAll
    static void build() throws IOException {
        podman = new Podman(Clusters.emptied("compose"));
        podman.buildImage();
        podman.startService();
    }

    @BeforeEach
    void createOperator() throws IOException {
        operator = new ContainerOperator(podman);
        shell = operator.shell;
        folders = operator.directory.resolve("concord-cluster");
        members = new ComposeMembers(
                podman, "concord-cluster", folders.resolve("client/ca.crt"), folders.resolve("admin.token"));
    }

    @AfterEach
    void removeContainers() throws IOException {
        operator.close();
    }

    @AfterAll
    static void stop() throws IOException {
        podman.close();
    }

    @Test
    void applications_keep_their_caches_across_a_killed_leader_and_a_rolling_upgrade() throws IOException {
        operator.follow("Install");
        operator.follow("Check the cluster");
        members.put("greeting", "hello");
        var shops = ComposeShops.start(podman, operator);
        shops.assertCachesAreCoherent();

        killLeader(shops);
        upgrade(shops);

        for (var id : IDS) {
            assertThat(members.curl(id, GREETING)).isEqualTo("hello");
        }
    }

    @Test
    void the_commands_that_init_prints_found_and_grow_a_cluster() throws IOException {
        assertThat(followInit("--compose n1 --data-size 300MB")).contains("leader");
        assertThat(followInit("--add n2")).contains("'n2' is a voter");
    }

    /** Runs {@code init} and then the commands that it prints, in a subshell because they change the directory. */
    private String followInit(String arguments) throws IOException {
        var init = operator.page.block("Install").get(0).replace("--compose n1 n2 n3", arguments);
        var printed = String.join(" && ", InitIT.commands(shell.run(init)));
        return shell.run("(" + printed.replace("docker compose", "podman compose") + ")");
    }

    private void killLeader(ComposeShops shops) throws IOException {
        var killed = members.leaderAmong(IDS);
        var others = IDS.stream().filter(id -> !id.equals(killed)).toList();

        podman.run("kill", members.container(killed));

        shops.assertAvailable();
        eventually().untilAsserted(() -> {
            var leader = members.leaderAmong(others);
            assertThat(members.logs(leader))
                    .contains(leader + " is leader in term "
                            + members.status(leader).getInt("term"));
        });
        shops.assertCachesAreCoherent();
        shell.run(COMPOSE + "up --detach --wait " + killed);
    }

    private void upgrade(ComposeShops shops) throws IOException {
        shell.run("mkdir next && printf 'FROM " + Podman.IMAGE + "\\nLABEL release=next\\n' > next/Containerfile");
        shell.run("podman build --pull=never --format docker -t concord:NEW_VERSION next");
        shell.run(operator.page.block("Upgrade, and restart", 0));
        var restart = operator.page.block("Upgrade, and restart", 1).get(0);
        var leader = members.leaderAmong(IDS);

        for (var id : IDS.stream().sorted(Comparator.comparing(leader::equals)).toList()) {
            shell.run(restart.replace(" n1", " " + id));

            assertThat(podman.inspect(members.container(id), ".Config.Labels.release"))
                    .isEqualTo("next");
            assertThat(members.logs(id)).doesNotContain("cannot join");
            shops.assertAvailable();
            shops.assertCachesAreCoherent();
        }
        shell.run("bin/concord upgrade check --wait 5m && bin/concord upgrade finish --timeout 60s");
    }

    @Test
    void lost_volumes_found_no_cluster_until_the_operator_asks_for_one() throws IOException {
        var install = operator.page.block("Install");
        shell.run(install.get(0));
        Files.writeString(folders.resolve("n1/concord.env"), "CONCORD_REQUEST_SLOW_MILLIS=1\n", APPEND);
        shell.run(install.subList(1, install.size()));
        operator.follow("Check the cluster");
        members.put("greeting", "hello");
        dropBeginningOfRaftLog();
        assertThat(members.logs("n1")).contains("slow request: PUT").doesNotContain("hello", "xxxx");

        loseOneVolume();
        addLearner(install.get(0));
        loseMajority();
        loseAllVolumes();

        operator.follow("Create the cluster again");
        shell.run(install.get(2));
        assertThat(shell.tryOut("bin/concord get greeting").exitCode()).isEqualTo(7);
    }

    /** The Raft log keeps the entries since the snapshot before the last, in whole files of 16 MiB. */
    private void dropBeginningOfRaftLog() throws IOException {
        var large = Files.writeString(operator.directory.resolve("large"), "x".repeat(1_000_000));
        for (int i = 0; i < 18; i++) {
            members.put("filler", "@" + large);
        }
        for (var value : List.of("first", "second")) {
            members.put("filler", value);
            for (var id : List.of("n1", "n2")) {
                // After the read, this member has applied the write.
                members.curl(id, "/v1/kv/filler");
                members.curl(id, "/v1/cluster/snapshot", "-X", "POST");
            }
        }
    }

    /** The member must not found a cluster, although its folder is a copy from before the first start. */
    private void loseOneVolume() throws IOException {
        var steps = operator.page.block("Replace a disk");
        shell.run(steps.subList(0, 2));
        Files.createFile(folders.resolve("n3/founding/bootstrap"));
        shell.run(steps.get(2));

        assertThat(members.curl("n3", GREETING)).isEqualTo("hello");
        assertThat(members.status("n3").getString("role")).isNotEqualTo("learner");
        eventually().until(() -> members.metric("n3", "concord_snapshots_installed_total") > 0);
        shell.run(steps.get(3));
    }

    private void addLearner(String init) throws IOException {
        shell.run(init.replace("--compose n1 n2 n3", "--add n4"));
        shell.run(COMPOSE + "up --detach --wait n4");

        assertThat(members.curl("n4", GREETING)).isEqualTo("hello");
        assertThat(members.status("n4").getString("role")).isEqualTo("learner");
        assertThat(members.status("n1").getInt("majority")).isEqualTo(2);
        // The page creates a cluster of three again, so the learner must leave the lists.
        shell.run("sed -i 's/,n4=n4:7800//' concord-cluster/n[123]/concord.env");
    }

    private void loseMajority() throws IOException {
        shell.run(COMPOSE + "stop n2 n3");

        assertThat(podman.inspect(members.container("n2"), ".State.ExitCode")).isEqualTo("143");
        eventually().until(() -> members.logs("n1").contains("n1 reaches 1 of the voting members, but needs 2"));
        eventually().until(() -> members.metric("n1", "concord_quorum_losses_total") > 0);
    }

    private void loseAllVolumes() throws IOException {
        shell.run(COMPOSE + "down --volumes --timeout 1");
        shell.run(COMPOSE + "up --detach n1 n2 n3");

        for (var id : IDS) {
            eventually().until(() -> isHealthy(id, "live") && members.logs(id).contains("the data directory is empty"));
            assertThat(members.logs(id)).contains("as a learner").doesNotContain("founds cluster");
        }
        for (var id : IDS) {
            assertThat(isHealthy(id, "ready")).as(id).isFalse();
        }
    }

    private boolean isHealthy(String id, String check) throws IOException {
        return podman.tryOut("exec", members.container(id), "/opt/concord/bin/healthcheck", check)
                        .exitCode()
                == 0;
    }

    @Test
    void the_compose_file_with_key_stores_keeps_its_data_when_the_tokens_are_renewed() throws IOException {
        Runbook.copyDeploy(operator.directory);
        var keys = operator.directory.resolve("deploy/compose/keys");
        var admin = new ComposeMembers(podman, "concord", keys.resolve("authority.pem"), keys.resolve("admin-token"));
        var prometheus = new ComposeMembers(podman, "concord", admin.authority(), keys.resolve("prometheus-token"));
        // The tests have no images of Prometheus and Grafana.
        shell.replace("--wait", "--wait n1 n2 n3");

        var status = operator.follow("With Prometheus and Grafana");
        assertThat(Client.json(status).getJsonArray("members")).hasSameSizeAs(IDS);
        admin.put("greeting", "hello");
        var oldToken = Files.readString(admin.tokenFile());
        operator.follow("Renew the tokens");

        assertThat(admin.tokenFile()).content().isNotEqualTo(oldToken);
        assertThat(admin.curl("n3", GREETING)).isEqualTo("hello");
        assertThat(prometheus.metric("n1", "memory_maxHeap_bytes") / (1 << 30))
                .as("the heap's share of the container's memory")
                .isBetween(0.5, 0.62);
        assertPasswordsArePrivate(
                admin, Files.readString(keys.resolve("store-password")).strip());
    }

    private static void assertPasswordsArePrivate(ComposeMembers cluster, String storePassword) throws IOException {
        var file = "/concord/run/.variables/passwords.properties";
        var passwords = new ArrayList<>(List.of(storePassword));
        for (var id : IDS) {
            var container = cluster.container(id);
            passwords.addAll(podman.run("exec", container, "cut", "-d=", "-f2", file)
                    .lines()
                    .toList());

            assertThat(podman.run("exec", container, "stat", "--format=%a", file))
                    .isEqualTo("600\n");
            assertThat(podman.run("exec", container, "cat", "/proc/1/environ"))
                    .contains("-Xdump:none")
                    .doesNotContain(passwords);
        }
        assertThat(passwords).hasSizeGreaterThan(IDS.size()).doesNotHaveDuplicates();
    }
}
