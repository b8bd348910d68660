package io.concord.contract;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

/** The database behind the caches. Each key has a row from the beginning. Thread-safe. */
final class Table {
    private final Map<String, Integer> versions = new ConcurrentHashMap<>();
    private final AtomicInteger loads = new AtomicInteger();
    private final AtomicReference<Runnable> duringNextLoad = new AtomicReference<>(() -> {});
    private volatile UnaryOperator<Object> results = row -> row;

    record Row(String key, int version) {}

    Row row(String key) {
        return new Row(key, versions.getOrDefault(key, 0));
    }

    /** Returns the new row. */
    Row change(String key) {
        return new Row(key, versions.merge(key, 1, Integer::sum));
    }

    Object load(String key) {
        loads.incrementAndGet();
        var row = row(key);
        duringNextLoad.getAndSet(() -> {}).run();
        return results.apply(row);
    }

    int loads() {
        return loads.get();
    }

    /** Runs a step after the next load has read its row. */
    void duringNextLoad(Runnable step) {
        duringNextLoad.set(step);
    }

    /** Lets all further loads return a value that they make from their row. */
    void loadAs(UnaryOperator<Object> result) {
        results = result;
    }
}
