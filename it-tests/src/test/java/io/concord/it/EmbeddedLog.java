package io.concord.it;

import io.concord.embedded.EmbeddedConcord;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.assertj.core.util.introspection.FieldSupport;

/** Collects what one embedded server logs at INFO or above. Its threads have a group that separates them from other servers. */
final class EmbeddedLog extends Handler implements AutoCloseable {
    private final ThreadGroup threads;
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

    private EmbeddedLog(ThreadGroup threads) {
        this.threads = threads;
    }

    /** Asks the store for its group, because other tests start stores at the same time. */
    static EmbeddedLog of(EmbeddedConcord store) {
        Object part = store;
        for (var field : List.of("store", "created", "server", "threads")) {
            part = FieldSupport.EXTRACTION.fieldValue(field, Object.class, part);
        }
        var log = new EmbeddedLog((ThreadGroup) part);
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
