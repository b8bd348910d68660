package io.concord.cli.demo;

import io.concord.cli.console.AtExit;
import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.TerminalCommand;
import io.concord.cli.dev.cluster.ServerInstallation;
import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code concord demo}. Each instance of the sample has a process of its own. Without {@code --cluster}, the server runs in this process. */
@Command(
        name = "demo",
        description = {
            "Shows the cache and the store in two instances of a sample application.",
            "It repeats the steps of the cache with Caffeine. On a terminal, the instances then run until Ctrl-C. It needs a checkout of Concord."
        },
        exitCodeList = "130:Ctrl-C has ended the demo")
public final class DemoCommand extends TerminalCommand {
    private static final String SAMPLE = "integrations/concord-spring-sample";
    private static final String SHOPS = ", and a Spring Boot shop: twice with Concord, twice with Caffeine ...";

    private final Path jar;
    private final Path libertyHome;

    @Option(
            names = "--cluster",
            description =
                    "Use three members on Open Liberty. Then kill the leader while the instances write, and stop.")
    private boolean cluster;

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    /** The last part of the demo, which gets the two instances with Concord. */
    private interface Ending {
        void run(Shop a, Shop b) throws IOException, InterruptedException;
    }

    public DemoCommand(Path home) {
        this.jar = home.resolve(SAMPLE + "/target/concord-spring-sample.jar").toAbsolutePath();
        this.libertyHome = ServerInstallation.of(home).home();
    }

    @Override
    public Integer call() {
        if (!Files.isRegularFile(jar)) {
            throw CommandFailure.local("the demo needs the sample application, which only a checkout of Concord has."
                    + " Clone the repository, and run 'bin/concord demo' there");
        }
        try {
            if (cluster) {
                onCluster();
            } else {
                onOneServer();
            }
            return ExitCodes.OK;
        } catch (IOException e) {
            throw CommandFailure.local("the demo has failed: " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCodes.FAILED;
        }
    }

    private void onOneServer() throws IOException, InterruptedException {
        print("Starting a Concord server" + SHOPS);
        try (var server = EmbeddedConcord.start()) {
            show(new Store(List.of(URI.create(server.endpoint())), server.token()), this::stayUp);
        }
    }

    private void onCluster() throws IOException, InterruptedException {
        print("Starting three members on Open Liberty" + SHOPS);
        var members = new Members(libertyHome);
        finish(members::close, () -> {
            var store = members.start();
            show(store, (a, b) -> {
                print("");
                print("A and B now put orders without a break, and the cluster loses a member:");
                new Failover(members, store, terminal()).run(a, b);
            });
        });
    }

    /** Cleans up after the work, also if a signal ends it. */
    private static void finish(Runnable cleanUp, Work work) throws IOException, InterruptedException {
        var hook = new Thread(cleanUp, "at-exit");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            work.run();
        } finally {
            cleanUp.run();
            AtExit.remove(hook);
        }
    }

    private void show(Store store, Ending ending) throws IOException, InterruptedException {
        var shops = new Shops(jar, store);
        finish(shops::close, () -> show(shops, store, ending));
    }

    private void show(Shops shops, Store store, Ending ending) throws IOException, InterruptedException {
        // The first instance of each pair creates the database, and serves it to the second instance.
        var a = shops.withConcord("A");
        var c = shops.withCaffeine("C");
        a.awaitStart();
        var b = shops.withConcord("B");
        c.awaitStart();
        var d = shops.withCaffeine("D");
        b.awaitStart();
        d.awaitStart();

        print("");
        print("With Concord (concord.cache.preset=local), instances A and B share one H2 database:");
        if (!new Steps(a, b, terminal()).run()) {
            throw CommandFailure.local("instance B has returned a stale value." + a.endOfLog());
        }
        print("");
        print("With Caffeine (spring.cache.type=caffeine), instances C and D run the same code:");
        new Steps(c, d, terminal()).run();
        d.stop();
        c.stop();
        print("");
        print("The code is in " + SAMPLE + "/src/main/java/io/concord/sample/Prices.java.");
        print("");
        print("With the store (preset=shared), A and B share the entries of a JCache cache:");
        new StoreSteps(a, b, store, terminal()).run();
        print("");
        print("The code is in " + SAMPLE + "/src/main/java/io/concord/sample/Orders.java.");
        ending.run(a, b);
    }

    private void stayUp(Shop a, Shop b) throws InterruptedException {
        if (terminal().keyboard() == null) {
            return;
        }
        print("");
        print("A and B run until Ctrl-C. Change a price in A and read it in B, from another terminal:");
        print("  curl -X PUT '" + a.uri("/prices/7?amount=9.99") + "'");
        print("  curl -w '\\n' " + b.uri("/prices/7"));
        Thread.currentThread().join();
    }
}
