package io.concord.cli.demo;

import io.concord.cli.console.AtExit;
import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.TerminalCommand;
import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;

/** {@code concord demo}. The server runs in this process, and each instance of the sample in a process of its own. */
@Command(
        name = "demo",
        description = {
            "Shows the cache in two instances of a sample application.",
            "It repeats the steps with Caffeine. On a terminal, the instances then run until Ctrl-C. It needs a checkout of Concord."
        },
        exitCodeList = "130:Ctrl-C has ended the demo")
public final class DemoCommand extends TerminalCommand {
    private static final String SAMPLE = "integrations/concord-spring-sample";

    private final Path jar;

    public DemoCommand(Path home) {
        this.jar = home.resolve(SAMPLE + "/target/concord-spring-sample.jar").toAbsolutePath();
    }

    @Override
    public Integer call() throws IOException {
        if (!Files.isRegularFile(jar)) {
            throw CommandFailure.local("the demo needs the sample application, which only a checkout of Concord has."
                    + " Clone the repository, and run 'bin/concord demo' there");
        }
        print("Starting a Concord server, and a Spring Boot shop: twice with Concord, twice with Caffeine ...");
        try (var server = EmbeddedConcord.start()) {
            var shops = new Shops(jar, server.endpoint(), server.token());
            return AtExit.during(() -> run(shops), shops::close);
        }
    }

    private int run(Shops shops) {
        try (shops) {
            show(shops);
            return ExitCodes.OK;
        } catch (IOException e) {
            throw CommandFailure.local("the demo has failed: " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCodes.FAILED;
        }
    }

    private void show(Shops shops) throws IOException, InterruptedException {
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
        if (terminal().keyboard() != null) {
            stayUp(a, b);
        }
    }

    private void stayUp(Shop a, Shop b) throws InterruptedException {
        print("");
        print("A and B run until Ctrl-C. Change a price in A and read it in B, from another terminal:");
        print("  curl -X PUT '" + a.uri("/prices/7?amount=9.99") + "'");
        print("  curl -w '\\n' " + b.uri("/prices/7"));
        Thread.currentThread().join();
    }
}
