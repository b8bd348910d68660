package io.concord.server;

import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/**
 * Puts Concord's events on the console. Open Liberty's console has one threshold for all loggers, AUDIT, and a lower one would add some
 * sixty lines of Open Liberty to each start. So this handler raises Concord's INFO to AUDIT, before Open Liberty's handler gets a record.
 */
final class ConsoleEvents extends Handler {
    /** The field keeps the logger from the garbage collector, which would remove the handler, too. */
    private final Logger concord = Logger.getLogger("io.concord");

    private final Level audit = Level.parse("AUDIT");
    private final SimpleFormatter formatter = new SimpleFormatter();

    private ConsoleEvents() {}

    static ConsoleEvents show() {
        var events = new ConsoleEvents();
        events.concord.addHandler(events);
        return events;
    }

    @Override
    public void publish(LogRecord event) {
        if (event.getLevel().equals(Level.INFO)) {
            // In plain text, a line break in the name of a certificate would begin a false entry.
            event.setMessage(formatter.formatMessage(event).replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", " "));
            event.setParameters(null);
            event.setLevel(audit);
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        concord.removeHandler(this);
    }
}
