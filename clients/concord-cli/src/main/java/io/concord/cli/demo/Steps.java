package io.concord.cli.demo;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.Terminal;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/** Reads a price in one instance, changes it in another, and reads it again. Each printed line describes the answer to one request. */
final class Steps {
    private static final String PRICE = "/prices/7";
    private static final String NEW_AMOUNT = "8.49";
    private static final int MISSES_MAX = 20;

    private final Shop writer;
    private final Shop reader;
    private final Terminal terminal;

    /** An answer has the number of its load, so only a hit repeats an answer. */
    private final Set<String> answers = new HashSet<>();

    private record Read(String amount, boolean isHit) {}

    Steps(Shop writer, Shop reader, Terminal terminal) {
        this.writer = writer;
        this.reader = reader;
        this.terminal = terminal;
    }

    /** Returns whether the reader has got the new price. */
    boolean run() throws IOException, InterruptedException {
        // An instance that has just started may not keep its first load.
        for (int misses = 1; !read().isHit(); misses++) {
            if (misses == MISSES_MAX) {
                throw CommandFailure.local("instance " + reader.name + " caches nothing." + reader.endOfLog());
            }
        }
        var change = PRICE + "?amount=" + NEW_AMOUNT;
        writer.send("PUT", change);
        print(writer, "PUT " + change, "", "changed in the database, with @CacheEvict");
        var amount = read().amount();
        boolean isNew = amount.equals(NEW_AMOUNT);
        terminal.print("  " + reader.name + " returns the " + (isNew ? "new" : "STALE") + " price " + amount + ".");
        return isNew;
    }

    private Read read() throws IOException, InterruptedException {
        var answer = reader.send("GET", PRICE);
        var read = new Read(answer.split(",", 2)[0], !answers.add(answer));
        print(reader, "GET " + PRICE, read.amount(), read.isHit() ? "hit, from memory" : "miss, from the database");
        return read;
    }

    private void print(Shop shop, String request, String amount, String meaning) {
        terminal.print("  %s  %-25s  %4s  %s".formatted(shop.name, request, amount, meaning));
    }
}
