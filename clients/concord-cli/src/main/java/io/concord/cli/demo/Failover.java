package io.concord.cli.demo;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.Terminal;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Kills the leader while the instances put orders, and then reads each acknowledged order from the new leader. */
final class Failover {
    /** Each instance puts at least this many orders before the kill, and again after it. */
    private static final int ORDERS = 100;

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Members members;
    private final Store store;
    private final Terminal terminal;

    /** The orders that Concord has acknowledged. This object guards the list, and the next four fields. */
    private final List<Integer> acknowledged = new ArrayList<>();

    private int lastOrder = 1000;
    private int failures;
    private long lastAnswerNanos;
    private long pauseNanos;

    Failover(Members members, Store store, Terminal terminal) {
        this.members = members;
        this.store = store;
        this.terminal = terminal;
    }

    void run(Shop a, Shop b) throws IOException, InterruptedException {
        var writers = List.of(new Writer(a), new Writer(b));
        try {
            writers.forEach(writer -> writer.thread.start());
            awaitMoreOrders(writers);
            var leader = members.leader(store).id();
            terminal.print(
                    "  Killing the leader " + leader + " with SIGKILL, after " + beginMeasuring() + " writes ...");
            members.kill(leader);
            awaitMoreOrders(writers);
        } finally {
            for (var writer : writers) {
                writer.stop();
            }
        }
        var successor = members.leader(store);
        terminal.print("  " + successor.id() + " is the new leader. The writes paused for "
                + TimeUnit.NANOSECONDS.toMillis(pauseNanos) + " ms, and " + failures + " of them failed.");
        verify(successor.endpoint());
    }

    /** Forgets the pauses of the warm-up, and returns the number of writes so far. */
    private synchronized int beginMeasuring() {
        pauseNanos = 0;
        return acknowledged.size();
    }

    private synchronized void awaitMoreOrders(List<Writer> writers) throws IOException, InterruptedException {
        writers.forEach(writer -> writer.orders = 0);
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        for (var writer : writers) {
            while (writer.orders < ORDERS) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    throw CommandFailure.local("instance " + writer.shop.name + " has not stored " + ORDERS
                            + " orders within " + TIMEOUT.toMinutes() + " minutes." + writer.shop.endOfLog());
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        }
    }

    private synchronized int nextOrder() {
        return ++lastOrder;
    }

    private synchronized void note(Writer writer, int order, boolean isAcknowledged) {
        if (!isAcknowledged) {
            failures++;
            return;
        }
        long now = System.nanoTime();
        pauseNanos = acknowledged.isEmpty() ? 0 : Math.max(pauseNanos, now - lastAnswerNanos);
        lastAnswerNanos = now;
        acknowledged.add(order);
        writer.orders++;
        notifyAll();
    }

    /** Asks the member itself, so that no instance's memory can hide a loss. */
    private void verify(URI member) throws IOException, InterruptedException {
        for (int order : acknowledged) {
            var answer = store.get(member, Store.pathOf(order));
            if (!answer.body().equals(Store.stored(itemOf(order)))) {
                throw CommandFailure.local(
                        "the acknowledged order " + order + " is lost. The answer is " + answer.body());
            }
        }
        terminal.print("  The new leader has all " + acknowledged.size() + " acknowledged writes. None is lost.");
    }

    private static String itemOf(int order) {
        return "item-" + order;
    }

    /** Lets one instance put new orders, one after the other. */
    private final class Writer {
        final Shop shop;
        final Thread thread = new Thread(this::write, "demo-writer");

        /** Counts the acknowledged orders of the present phase. */
        int orders;

        Writer(Shop shop) {
            this.shop = shop;
        }

        private void write() {
            try {
                while (!Thread.currentThread().isInterrupted()) {
                    int order = nextOrder();
                    note(this, order, shop.succeeds("PUT", "/orders/" + order + "?item=" + itemOf(order)));
                }
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        }

        void stop() throws InterruptedException {
            thread.interrupt();
            thread.join();
        }
    }
}
