package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Builds the image, and runs single containers of it on Podman. */
@Tag("long")
class ImageIT {
    private static final Pattern TOKEN = Pattern.compile("Admin token: +(.+)\n");
    private static final String MEMBER = "-e CONCORD_NODE_ID=n1 -e CONCORD_CLUSTER_MEMBERS=n1=127.0.0.1:7800"
            + " -e CONCORD_CLUSTER_BOOTSTRAP=true -e CONCORD_AUTH_ENABLED=false -e CONCORD_HTTPS_HOST=127.0.0.1";

    private static Podman podman;

    private ContainerOperator operator;
    private OperatorShell shell;

    @BeforeAll
    static void build() throws IOException {
        podman = new Podman(Clusters.emptied("image"));
        podman.buildImage();
    }

    @BeforeEach
    void createOperator() throws IOException {
        operator = new ContainerOperator(podman);
        shell = operator.shell;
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
    void dev_prints_a_token_and_keeps_token_and_data_through_a_stop_and_a_kill() throws IOException {
        shell.start(operator.page.block("One node for development").get(0));
        var token = printedToken();

        assertThat(podman.logs("concord")).contains("for development only").doesNotContain("has no effect");
        assertThat(get(9080, "/console/", "")).contains("<html").endsWith("200");
        assertThat(get(9080, "/v1/kv/greeting", "")).endsWith("401");
        assertThat(get(9080, "/v1/kv/greeting", token + "x")).endsWith("401");
        podman.run("healthcheck", "run", "concord");
        shell.run("podman exec concord concord put greeting hello");

        podman.run("stop", "--time=120", "concord");
        assertThat(podman.inspect("concord", ".State.ExitCode")).isEqualTo("143");
        podman.run("start", "concord");
        podman.awaitReady("concord");
        podman.run("restart", "--time=0", "concord");
        podman.awaitReady("concord");

        assertThat(get(9080, "/v1/kv/greeting", token)).isEqualTo("hello 200");
    }

    @Test
    void dev_takes_a_token_and_runs_as_any_user_of_group_0_behind_another_port() throws IOException {
        var token = UUID.randomUUID().toString();
        podman.run("network", "create", "job");
        shell.replace("$(openssl rand -hex 16)", token)
                .replace("127.0.0.1:9080", "127.0.0.1:8500")
                .replace("--detach", "--detach --network job --user 54321:0 --read-only --cap-drop all --memory 256m");

        operator.follow("Use the development node");

        assertThat(printedToken()).isEqualTo("the one that you have given");
        assertThat(podman.logs("concord")).doesNotContain(token);
        assertThat(get(8500, "/v1/kv/greeting", token)).isEqualTo("hello 200");
        assertThat(
                        shell.run(
                                "podman run --network job -e CONCORD_TOKEN concord get greeting --endpoint http://concord:9080"))
                .contains("hello");
    }

    @Test
    void a_member_does_not_see_the_data_of_dev_and_dev_does_not_touch_the_volume_of_a_member() throws IOException {
        shell.run("podman run --detach --name concord -v data:/concord/data concord dev");
        podman.awaitReady("concord");
        shell.run("podman exec concord concord put greeting hello && podman stop concord");
        shell.run("podman run --detach --name member -v data:/concord/data " + MEMBER + " concord");
        podman.awaitReady("member");
        podman.run("healthcheck", "run", "member");
        assertThat(podman.run("exec", "member", "cat", "/proc/1/maps")).contains("server.jsa");
        assertEnds("podman exec member concord get greeting --endpoint http://127.0.0.1:9080", 7, "greeting");
        podman.run("stop", "--time=120", "member");
        var list = "podman run -v data:/data " + Podman.BASE_IMAGE + " ls -lAR --full-time /data";
        var files = shell.run(list);

        assertEnds("podman run -v data:/concord/data concord dev", 1, "has the data of a cluster's member");

        assertThat(shell.run(list)).contains("raft").isEqualTo(files);
    }

    @Test
    void dev_explains_why_it_does_not_start() throws IOException {
        assertEnds("podman run -e CONCORD_TOKEN=short concord dev", 2, "CONCORD_TOKEN (5 characters)");
        assertEnds("podman run concord dev --nodes 3", 2, "takes no arguments");
        assertEnds("podman run --user 1234:1234 concord dev", 1, "a user of group 0");
    }

    @Test
    void a_wrong_setting_ends_a_member_before_open_liberty_starts() throws IOException {
        var password = " -e CONCORD_CLUSTER_TLS_KEYSTORE_PASSWORD";

        assertRefused("", "concord.node.id");
        assertRefused(MEMBER + " -e CONCORD_REQUEST_TIMEOUT_MILLIS=soon", "soon");
        assertRefused("-e WLP_OUTPUT_DIR=/opt/run", "'/opt/run' (WLP_OUTPUT_DIR) cannot be written to");
        assertRefused("-e WLP_HOME=/nowhere", "there is no Open Liberty in '/nowhere'");
        assertRefused(password + "_FILE=/nowhere", "cannot be read by user 1001, group 0");
        assertRefused(password + "_FILE=/nowhere" + password + "=hunter2", "set only one of them");
    }

    private void assertRefused(String options, String reason) throws IOException {
        assertThat(assertEnds("podman run " + options + " concord", 78, reason))
                .doesNotContain("Launching", "CWWK", "hunter2");
    }

    private String assertEnds(String command, int exitCode, String reason) throws IOException {
        var ended = shell.tryOut(command);
        var printed = ended.out() + ended.err();
        assertThat(printed).as(command).contains(reason);
        assertThat(ended.exitCode()).as(printed).isEqualTo(exitCode);
        return printed;
    }

    private static String printedToken() throws IOException {
        await().atMost(Clusters.START_TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(podman.logs("concord")).containsPattern(TOKEN));
        return TOKEN.matcher(podman.logs("concord")).results().toList().get(0).group(1);
    }

    /** Returns the body and the status of an answer at a published port. An empty token sends no header. */
    private static String get(int port, String path, String token) throws IOException {
        var header = "Authorization:" + (token.isEmpty() ? "" : " Bearer " + token);
        return podman.machine()
                .run("curl", "-sS", "-w", " %{http_code}", "-H", header, "http://127.0.0.1:" + port + path);
    }
}
