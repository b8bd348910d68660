package io.concord.cli.dev;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.DurationText;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.ShellText;
import io.concord.cli.console.TerminalCommand;
import io.concord.cli.dev.cluster.DirectoryLock;
import io.concord.cli.dev.cluster.LaunchOptions;
import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.cluster.RecordedCluster;
import io.concord.cli.dev.cluster.ServerInstallation;
import io.concord.cli.dev.layout.ClusterDirectory;
import io.concord.cli.dev.layout.ClusterLayout;
import io.concord.cli.dev.layout.ClusterSettings;
import io.concord.core.format.LocalFiles;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** {@code concord dev}: a secured cluster on this machine, in the foreground or detached. */
@Command(
        name = "dev",
        description = {
            "Starts a secured cluster on this machine, prints how to use it, and stops it on Ctrl-C.",
            "The next start in the same directory finds the data again.",
            "The quickest start is one node without Open Liberty:",
            "  concord dev --embedded"
        },
        synopsisSubcommandLabel = "[stop | status | env | token]",
        exitCodeList = {"0:done", "1:failed; the message says why", "2:wrong usage"})
public final class DevCommand extends TerminalCommand {
    private final Path home;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Number of nodes, 1 to 7 (default: 3, or that of the existing data).")
    private @Nullable Integer nodes;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            description = "Data directory (default: .concord in the project).")
    private @Nullable Path data;

    @Option(
            names = "--http-port",
            paramLabel = "BASE",
            description =
                    "HTTP port of the first node. The other nodes use the next ports; HTTPS is 363 higher (default: "
                            + "9080, or as last time).")
    private @Nullable Integer httpPort;

    @Option(
            names = "--cluster-port",
            paramLabel = "BASE",
            description =
                    "Cluster port of the first node. The other nodes use the next ports (default: 7800, or as last time).")
    private @Nullable Integer clusterPort;

    @Option(
            names = "--embedded",
            description =
                    "Start one node without Open Liberty, in seconds. It has no HTTPS, cluster port, /health, /metrics"
                            + " or /openapi.")
    private boolean embedded;

    @Option(names = "--detach", description = "Return when the cluster is ready, and leave it running.")
    private boolean detach;

    @Option(
            names = "--start-timeout",
            paramLabel = "TIME",
            defaultValue = "180s",
            converter = DurationText.class,
            description = "Maximum time for the start (default: ${DEFAULT-VALUE}).")
    private Duration startTimeout = Duration.ofMinutes(3);

    private DevCommand(Path home) {
        this.home = home;
    }

    /**
     * Returns the command with its subcommands.
     *
     * @param home the directory that the command runs from: a checkout, or the unpacked archive of a release
     */
    public static CommandLine line(Path home) {
        var dev = new DevCommand(home);
        var subcommands = new DevSubcommands(dev);
        return new CommandLine(dev)
                .addSubcommand(subcommands.new Stop())
                .addSubcommand(subcommands.new Status())
                .addSubcommand(subcommands.new Env())
                .addSubcommand(subcommands.new Token());
    }

    @Override
    public Integer call() {
        if (!LocalFiles.isPosix(directory().root())) {
            throw CommandFailure.local(
                    "'concord dev' does not run on Windows. Run it in WSL, or use concord-embedded in your application");
        }
        if (embedded) {
            refuseClusterOptions();
        } else {
            ServerInstallation.of(home).verify();
        }
        ClusterDirectory directory = directory();
        directory.requireOwn();
        directory.prepare();
        DirectoryLock lock = DirectoryLock.take(directory);
        try (lock) {
            return start(directory);
        }
    }

    private void refuseClusterOptions() {
        if (nodes != null && nodes != 1) {
            throw CommandFailure.usage(
                    "--nodes is " + nodes + ", but --embedded starts one node. Omit one of the two options");
        }
        if (clusterPort != null) {
            throw CommandFailure.usage("--cluster-port is " + clusterPort
                    + ", but an embedded node has no cluster port. Omit this option or --embedded");
        }
    }

    /** Returns the directory of {@code --data}, or the default data directory of the project. */
    ClusterDirectory directory() {
        return new ClusterDirectory(data == null ? home.resolve(".concord") : data);
    }

    private Path libertyHome() {
        return ServerInstallation.of(home).home();
    }

    /** Returns the cluster that was created in the data directory. Throws {@link CommandFailure} if there is none. */
    RecordedCluster recorded() {
        ClusterDirectory directory = directory();
        ClusterSettings settings = directory
                .settings()
                .orElseThrow(() -> CommandFailure.local("there is no cluster in " + directory.root()
                        + ". Start one with 'concord dev', or choose another directory with --data DIR"));
        return new RecordedCluster(settings.layout(directory, libertyHome()));
    }

    private int start(ClusterDirectory directory) {
        ClusterSettings settings = settle(directory);
        ClusterLayout layout = settings.layout(directory, libertyHome());
        new RecordedCluster(layout).requireNotRunning();
        layout.requireFreePorts();
        directory.write(settings);
        var options = LaunchOptions.forDevelopment(System.getenv());
        try (var cluster = new LocalCluster(layout, options, LocalCluster.STOP_TIMEOUT, terminal()::warn)) {
            return run(cluster);
        }
    }

    private int run(LocalCluster cluster) {
        print("Starting "
                + (embedded ? "an embedded node" : cluster.layout().nodes().size() + " nodes") + " in "
                + cluster.layout().directory() + " ...");
        cluster.startAll();
        cluster.awaitReady(startTimeout, new StartDisplay(terminal())::show);
        var options = data == null ? "" : " --data " + ShellText.quote(data.toString());
        new QuickStart(cluster.layout()).print(terminal(), detach, options);
        if (detach) {
            cluster.release();
            return ExitCodes.OK;
        }
        return new ForegroundWatch(cluster, terminal()).untilAllEnd();
    }

    private ClusterSettings settle(ClusterDirectory directory) {
        ClusterSettings known =
                directory.settings().orElse(embedded ? ClusterSettings.EMBEDDED : ClusterSettings.DEFAULT);
        var wanted = new ClusterSettings(
                nodes == null ? known.nodes() : nodes,
                httpPort == null ? known.httpPortBase() : httpPort,
                clusterPort == null ? known.clusterPortBase() : clusterPort,
                embedded);
        directory.settings().ifPresent(recorded -> wanted.requireSameNodes(recorded, directory));
        return wanted;
    }
}
