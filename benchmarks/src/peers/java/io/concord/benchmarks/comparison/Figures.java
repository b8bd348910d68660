package io.concord.benchmarks.comparison;

import java.util.Locale;

/** A column of a table. It also prints each figure at once, because a long run may fail before its end. */
record Figures(Table table, String column) {
    interface Step {
        void run() throws Exception;

        default double seconds() throws Exception {
            long begun = System.nanoTime();
            run();
            return (System.nanoTime() - begun) / 1e9;
        }
    }

    void put(String row, String text) {
        table.put(row, column, text);
        System.err.printf("%tT %s, %s: %s%n", System.currentTimeMillis(), column, row, text);
    }

    void put(String row, double value) {
        put(row, String.format(Locale.ROOT, "%,.2f", value));
    }

    void time(String activity, Step step) throws Exception {
        put("seconds to " + activity, step.seconds());
    }
}
