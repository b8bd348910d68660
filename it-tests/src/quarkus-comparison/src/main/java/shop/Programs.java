package shop;

import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs seeded programs, and writes a line for each step: {@code step | result | the database's answer | loads}. Its arguments are the file,
 * the first seed and the number of programs. A program with an even seed has no transaction of its own.
 */
@QuarkusMain
public class Programs implements QuarkusApplication {
    /** Each level of transactions writes its own rows, so that none waits for the lock of another. */
    private static final int ROWS = 4;

    private final List<String> lines = new ArrayList<>();
    private Random random;
    private int seed;

    @Inject
    Catalog catalog;

    @Override
    public int run(String... arguments) throws IOException {
        int first = Integer.parseInt(arguments[1]);
        for (seed = first; seed < first + Integer.parseInt(arguments[2]); seed++) {
            random = new Random(seed);
            for (int row = 0; row < ROWS; row++) {
                catalog.add(id(row));
            }
            steps(0, 12);
            for (int row = 0; row < ROWS; row++) {
                read(0, id(row));
            }
        }
        Files.write(Path.of(arguments[0]), lines);
        return 0;
    }

    private int id(int row) {
        return seed * ROWS + row;
    }

    private void steps(int depth, int count) {
        for (int step = 0; step < count; step++) {
            int kind = random.nextInt(10);
            if (kind < 4) {
                read(depth, id(random.nextInt(ROWS)));
            } else if (kind < 8 || depth == 2 || seed % 2 == 0) {
                change(depth, id(depth == 0 ? random.nextInt(ROWS) : 2 * random.nextInt(ROWS / 2) + depth - 1));
            } else {
                transaction(depth);
            }
        }
    }

    /** Within a transaction, the version depends on whether Hibernate has flushed the entity. */
    private void read(int depth, int id) {
        int before = catalog.loads;
        var result = text(catalog.item(id), depth);
        log(depth, "read " + id, result, text(catalog.stored(id), depth), catalog.loads - before);
    }

    private static String text(Item item, int depth) {
        return depth == 0 ? item.name + "/v" + item.version : item.name;
    }

    /** A failure leaves the surrounding transaction, which then rolls back. */
    private void change(int depth, int id) {
        int method = random.nextInt(5);
        // Unlike Quarkus, Concord also clears after a failure. So a program whose loads are compared has no such failure.
        int ending = method == 1 && seed % 2 == 0 ? -1 : random.nextInt(10);
        var name = (ending == 0 ? "x".repeat(Item.NAME_LENGTH_MAX) : "n") + random.nextInt(1_000_000);
        Consumer<Item> change = item -> {
            item.name = name;
            if (ending == 1) {
                throw new IllegalArgumentException();
            }
        };
        attempt(depth, "change " + id + " by method " + method, () -> {
            switch (method) {
                case 0 -> catalog.evicts(id, change);
                case 1 -> catalog.clears(id, change);
                case 2 -> catalog.evictsAround(id, change);
                case 3 -> {
                    return text(catalog.puts(id, change), depth);
                }
                default -> {
                    return text(catalog.putsAround(id, change), depth);
                }
            }
            return "done";
        });
    }

    private void transaction(int depth) {
        boolean rollsBack = random.nextInt(4) == 0;
        attempt(depth, "transaction", () -> QuarkusTransaction.requiringNew().call(() -> {
            steps(depth + 1, 5);
            if (rollsBack) {
                throw new IllegalStateException();
            }
            return "committed";
        }));
    }

    private void attempt(int depth, String step, Supplier<String> call) {
        try {
            var result = call.get();
            log(depth, step, result, result, 0);
        } catch (Exception e) {
            log(depth, step, e.getClass().getName(), e.getClass().getName(), 0);
            if (depth > 0) {
                throw e;
            }
        }
    }

    private void log(int depth, String step, String result, String stored, int loads) {
        lines.add(String.join(" | ", seed + " " + "> ".repeat(depth) + step, result, stored, Integer.toString(loads)));
    }
}
