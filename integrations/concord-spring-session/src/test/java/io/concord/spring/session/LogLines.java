package io.concord.spring.session;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects what this module logs, until it is closed. */
public final class LogLines extends Handler implements AutoCloseable {
    private final Logger logger = Logger.getLogger(LogLines.class.getPackageName());
    private final List<LogRecord> lines = new CopyOnWriteArrayList<>();

    public LogLines() {
        logger.addHandler(this);
    }

    public List<Level> levels() {
        return lines.stream().map(LogRecord::getLevel).toList();
    }

    public List<String> errors() {
        return messages(Level.SEVERE);
    }

    public List<String> warnings() {
        return messages(Level.WARNING);
    }

    private List<String> messages(Level level) {
        return lines.stream()
                .filter(line -> line.getLevel().equals(level))
                .map(LogRecord::getMessage)
                .toList();
    }

    @Override
    public void publish(LogRecord line) {
        lines.add(line);
    }

    @Override
    public void flush() {
        // Nothing is buffered.
    }

    @Override
    public void close() {
        logger.removeHandler(this);
    }
}
