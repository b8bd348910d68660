package io.concord.transport.runtime;

import java.time.Duration;
import java.util.PriorityQueue;

/** A clock that the test advances, and which runs the tasks that are due. Not thread-safe. */
public final class FakeTime implements Timer {
    private final PriorityQueue<Due> dues = new PriorityQueue<>();
    private long nowNanos = 1_000;
    private long number;

    private record Due(long atNanos, long number, Runnable task) implements Comparable<Due> {
        @Override
        public int compareTo(Due other) {
            return atNanos == other.atNanos ? Long.compare(number, other.number) : Long.compare(atNanos, other.atNanos);
        }
    }

    public long nanoTime() {
        return nowNanos;
    }

    @Override
    public Runnable after(long nanos, Runnable task) {
        var due = new Due(nowNanos + nanos, number++, task);
        dues.add(due);
        return () -> dues.remove(due);
    }

    /** Lets time pass without running a task, as a pause of the process does. */
    public void jump(Duration duration) {
        nowNanos += duration.toNanos();
    }

    public void pass(Duration duration) {
        long until = nowNanos + duration.toNanos();
        while (!dues.isEmpty() && dues.peek().atNanos() <= until) {
            var due = dues.remove();
            nowNanos = Math.max(nowNanos, due.atNanos());
            due.task().run();
        }
        nowNanos = until;
    }
}
