package io.concord.cli.init;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.ShellText;
import io.concord.cli.console.TerminalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code concord init}. */
@Command(
        name = "init",
        description = {
            "Creates the certificates, secrets and settings of a cluster.",
            "  concord init n1=host1",
            "  concord init n1=host1 n2=host2 n3=host3",
            "  concord init --compose n1 n2 n3",
            "  concord init --add n4=host4",
            "  concord init --renew",
            "It writes one folder for each member and one for clients, and prints the next steps."
        })
public final class InitCommand extends TerminalCommand {
    private final Path home;

    @Parameters(
            paramLabel = "MEMBER",
            description = {
                Member.FORM,
                "An id alone is also the host. Write an IPv6 address in brackets. The ports are 7800, 9443 and 9080; "
                        + "further members on a host get the next ones."
            })
    private List<String> members = new ArrayList<>();

    @Option(names = "--dir", paramLabel = "DIR", description = "Directory for the folders (default: ${DEFAULT-VALUE}).")
    private Path directory = Path.of("concord-cluster");

    @Option(
            names = "--name",
            split = ",",
            paramLabel = "HOST",
            description = "Further DNS name or IP address for all certificates, such as that of a load balancer.")
    private List<String> names = new ArrayList<>();

    @Option(names = "--compose", description = "Also write compose.yaml, which runs the members on this machine.")
    private boolean compose;

    @Option(
            names = "--containers",
            description = "The members run in containers that publish their ports on the hosts.")
    private boolean containers;

    @Option(
            names = "--multicast",
            description = "The members find each other on their local network, without a list of addresses.")
    private boolean multicast;

    @Option(names = "--image", paramLabel = "IMAGE", description = "Image for --compose (default: concord:VERSION).")
    private @Nullable String image;

    @Option(
            names = "--data-size",
            paramLabel = "SIZE",
            description =
                    "Expected size of all keys and values, such as 10GB. Sets the memory and the time for a start, and prints the size of the disk. For values below 1 KB, add 400 bytes for each entry.")
    private @Nullable String dataSize;

    @Option(names = "--add", description = "Write folders for members that join the running cluster.")
    private boolean add;

    @Option(names = "--renew", description = "Replace the keys and certificates of all members.")
    private boolean renew;

    /** @param home the directory of the archive or the checkout */
    public InitCommand(Path home) {
        this.home = home;
    }

    @Override
    public Integer call() {
        checkOptions();
        try {
            print(write().stripTrailing());
            return ExitCodes.OK;
        } catch (IOException | UnsupportedOperationException e) {
            throw CommandFailure.local(
                    "cannot write to " + directory + " (" + e.getClass().getSimpleName() + ": " + e.getMessage()
                            + "). With --dir, name a directory of this user, on a disk with POSIX permissions and free space",
                    e);
        }
    }

    private void checkOptions() {
        refuseIf(renew && (add || !members.isEmpty()), "--renew renews all members; leave out --add and the members");
        refuseIf(!renew && members.isEmpty(), "name the members, such as n1=host1 n2=host2 n3=host3");
        refuseIf(compose && (add || renew), "leave out --compose: --add and --renew find it in the directory");
        refuseIf(containers && (add || renew), "leave out --containers: --add and --renew find it in the directory");
        refuseIf(containers && compose, "--compose is for one machine, and --containers for any hosts; choose one");
        refuseIf(add && !names.isEmpty(), "--name changes all certificates; use it with --renew instead of --add");
        refuseIf(multicast && (add || renew), "leave out --multicast: --add and --renew find it in the directory");
        refuseIf(
                multicast && (compose || containers),
                "--multicast is for machines on one network; leave it out with --compose and --containers");
        refuseIf(
                dataSize != null && (add || renew),
                "leave out --data-size: --add and --renew find it in authority/cluster.properties");
        refuseIf(image != null && !compose, "--image needs --compose");
        refuseIf(
                image != null && !image.matches("[A-Za-z0-9][A-Za-z0-9._:/@-]*"),
                "'" + image + "' is not an image; write NAME:TAG");
        refuseIf(directory.toString().matches("-?"), "--dir is '" + directory + "'; name a directory");
    }

    private void refuseIf(boolean isWrong, String message) {
        if (isWrong) {
            throw usage(message);
        }
    }

    /** Returns the next steps. */
    private String write() throws IOException {
        var folders = new ClusterFolders(directory, Clock.systemUTC());
        var steps = new NextSteps(directory, launcher());
        if (renew) {
            return steps.renewed(folders.renew(names));
        }
        if (add) {
            return steps.added(folders.add(members), members.size());
        }
        var cluster = Cluster.empty(Platform.of(compose, containers))
                .withMembers(members)
                .withNames(names)
                .withDataSize(Optional.ofNullable(dataSize));
        if (multicast) {
            // With a name of its own, a cluster never contacts another one on the same network.
            cluster = cluster.withMulticastName(
                    Optional.of("concord-" + UUID.randomUUID().toString().substring(0, 8)));
        }
        var version = Objects.requireNonNullElse(getClass().getPackage().getImplementationVersion(), "latest");
        folders.create(cluster, Objects.requireNonNullElse(image, "concord:" + version));
        if (members.size() % 2 == 0) {
            terminal()
                    .warn(members.size() + " members survive no more failures than " + (members.size() - 1)
                            + "; prefer an odd number");
        }
        return steps.created(cluster);
    }

    /** Returns the path of the script, because an unpacked archive is not on the PATH. */
    private String launcher() {
        var script = home.resolve("bin/concord").toAbsolutePath().normalize();
        var here = Path.of("").toAbsolutePath();
        return Files.exists(script)
                ? ShellText.quote(
                        (script.startsWith(here) ? Path.of(".").resolve(here.relativize(script)) : script).toString())
                : "concord";
    }
}
