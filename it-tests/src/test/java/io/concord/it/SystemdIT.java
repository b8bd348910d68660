package io.concord.it;

import static io.concord.it.ComposeMembers.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows the manual under a real systemd, which is the first process of a container. The container may mount file systems, because
 * the restrictions of the unit need that. It gets no devices of the machine, and its {@code /proc/sys} is read-only.
 */
@Tag("long")
class SystemdIT {
    private static final String HOST = "host1";
    private static final String CONNECT = "Connect an application";

    private final Runbook oneServer = Runbook.of(SingleServerPage.DOCUMENT);
    private final Runbook machines = Runbook.of("docs/operations/machines.md");

    @AutoClose
    private final Podman podman = new Podman(Clusters.emptied("systemd"), "systemd");

    @AutoClose
    private final StandIns none = new StandIns(podman.machine().directory().resolve("programs"));

    private final OperatorShell root = new OperatorShell(podman.machine().directory(), none).inContainer(podman, HOST);

    SystemdIT() throws IOException {}

    @BeforeEach
    void boot() throws IOException {
        podman.machine().run("ip", "address", "add", "10.0.0.1/32", "dev", "lo");
        podman.run(
                "run",
                "--detach",
                "--name=" + HOST,
                "--network=host",
                "--systemd=always",
                "--cap-add=SYS_ADMIN,SYS_PTRACE",
                // Each filter of the server's system calls then comes from the unit.
                "--security-opt=seccomp=unconfined",
                "--volume=" + Archive.file().toAbsolutePath() + ":/root/concord-0.1.0-SNAPSHOT.tar.gz:ro",
                Podman.BASE_IMAGE,
                "sh",
                "-c",
                // Outside of a container, systemd shares the mounts itself. The unit's credentials depend on that.
                "mount --make-rshared / && exec /lib/systemd/systemd");
        eventually()
                .until(() ->
                        root.tryOut("systemctl is-active multi-user.target").exitCode() == 0);
    }

    @Test
    void one_server_survives_a_kill_a_restart_a_reboot_and_a_lost_disk() throws IOException {
        root.run(oneServer.block("Install on a machine"));
        root.run(oneServer.block(CONNECT, 0));
        root.run("concord put greeting hello");
        assertRestrictionsApply();

        var killed = property("MainPID");
        root.run("kill -9 " + killed);
        eventually()
                .until(() -> property("MainPID"), pid -> !List.of("0", killed).contains(pid));
        assertServesGreeting();

        root.run("systemctl stop concord");
        assertThat(property("Result")).isEqualTo("success");
        root.run("systemctl start concord");
        assertServesGreeting();
        root.run("systemctl restart concord");
        assertServesGreeting();

        podman.run("restart", "--time=120", HOST);
        assertServesGreeting();

        var daily = oneServer.block("Keep it running");
        root.run(daily.get(0));
        // The doctor also judges the speed and the free space of this machine's disk.
        assertThat(root.tryOut(daily.get(1)).exitCode()).isIn(0, 3);
        root.run(daily.get(2));

        root.run(oneServer.block("After a lost disk", 0));
        root.run(oneServer.block(CONNECT, 0).get(1));
        assertThat(root.tryOut("concord get greeting").out()).isEmpty();
        root.run(oneServer.block("After a lost disk", 2).get(0).replace("FILE", "backups/*.backup"));
        assertServesGreeting();
    }

    @Test
    void the_steps_by_hand_install_a_member_that_stays_down_after_a_wrong_setting() throws IOException {
        root.replace("bin/concord token", "concord token").replace("bin/concord status", "concord status");
        root.run(machines.block("Install", 0));
        root.run(machines.block("Install", 1));
        root.run("concord init n1=10.0.0.1 && cp -R concord-cluster/n1 .");
        root.run(machines.block("Install", 2));
        root.run("echo JAVA_HOME=/opt/java >>/etc/concord/concord.env");
        root.run(machines.block("Install", 3));
        root.replace("token create", "token create --timeout 3m").run(machines.block("The first token"));
        assertThat(root.run("ls -A /etc/concord/founding")).isEmpty();

        root.run("echo CONCORD_CLUSTER_MEMBERS=wrong >>/etc/concord/concord.env");
        root.run("systemctl restart concord");

        eventually().until(() -> property("ActiveState").equals("failed"));
        assertThat(property("ExecMainStatus")).isEqualTo("78");
        assertThat(root.run("journalctl -u concord")).contains("wrong");
    }

    /** In a container, systemd skips some restrictions silently if it lacks the right to apply them. */
    private void assertRestrictionsApply() throws IOException {
        var pid = property("MainPID");
        assertThat(root.run("cat /proc/" + pid + "/status").lines())
                .contains("Name:\tjava", "Umask:\t0077", "NoNewPrivs:\t1", "CapBnd:\t0000000000000000", "Seccomp:\t2")
                .noneMatch(line -> line.startsWith("Uid:\t0"));
        assertThat(root.run("cat /proc/" + pid + "/mountinfo"))
                .contains("hidepid=invisible")
                .contains(" / / ro,", "/inaccessible/dir /home ", " /dev ro,", " /var/lib/concord rw,")
                .containsPattern("systemd-private-\\S+ /tmp ");
        assertThat(root.run("readlink /proc/" + pid + "/ns/uts")).isNotEqualTo(root.run("readlink /proc/1/ns/uts"));
    }

    private void assertServesGreeting() throws IOException {
        assertThat(root.run("concord get greeting --timeout 3m").strip()).isEqualTo("hello");
    }

    private String property(String name) throws IOException {
        return root.run("systemctl show --value --property=" + name + " concord")
                .strip();
    }
}
