package io.concord.it.transactions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Collects the next {@link Report} from all threads. */
final class Recorder {
    private final List<String> errors = new ArrayList<>();
    private final Map<String, Integer> counts = new HashMap<>();

    synchronized void add(String counter, int amount) {
        counts.merge(counter, amount, Integer::sum);
    }

    /** Counts a call of a cached method as a hit, until it {@link #loads}. */
    void calls(Item item, String cache) {
        add(Report.hits(item.place(cache)), 1);
    }

    void loads(int id, String cache) {
        add(Report.LOADS, 1);
        add(Report.hits(Item.of(id).place(cache)), -1);
    }

    synchronized void expect(String call, long actual, long expected) {
        add(Report.CHECKS, 1);
        if (actual != expected) {
            errors.add(call + " returns " + actual + " instead of " + expected);
        }
    }

    synchronized Report take() {
        var report = new Report(List.copyOf(errors), Map.copyOf(counts));
        errors.clear();
        counts.clear();
        return report;
    }
}
