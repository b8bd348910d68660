package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/** Collects what one embedded server logs at INFO or above. Its threads have a group that separates them from other servers. */
final class EmbeddedLog extends Handler implements AutoCloseable {
    private final ThreadGroup threads;
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

    private EmbeddedLog(ThreadGroup threads) {
        this.threads = threads;
    }

    /** Returns the thread groups of all running embedded servers. */
    static Set<ThreadGroup> threadGroups() {
        var groups = new HashSet<ThreadGroup>();
        for (var thread : Thread.getAllStackTraces().keySet()) {
            var group = thread.getThreadGroup();
            if (group != null && group.getName().equals("concord-store")) {
                groups.add(group);
            }
        }
        return groups;
    }

    /** @param others the {@link #threadGroups} before the server started */
    static EmbeddedLog ofNewStore(Set<ThreadGroup> others) {
        var groups = threadGroups();
        groups.removeAll(others);
        assertThat(groups).as("thread groups of the new server").hasSize(1);
        var log = new EmbeddedLog(groups.iterator().next());
        Logger.getLogger("").addHandler(log);
        return log;
    }

    /** Returns the lines since the last call. */
    List<String> take() {
        var taken = new ArrayList<String>();
        lines.drainTo(taken);
        return taken;
    }

    @Override
    public void publish(LogRecord line) {
        if (line.getLevel().intValue() >= Level.INFO.intValue()
                && threads.parentOf(Thread.currentThread().getThreadGroup())) {
            lines.add(line.getLevel() + " " + line.getLoggerName() + ": " + new SimpleFormatter().formatMessage(line)
                    + (line.getThrown() == null ? "" : " " + line.getThrown()));
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        Logger.getLogger("").removeHandler(this);
    }
}
