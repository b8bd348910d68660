package io.concord.server.service.watch;

import java.util.Locale;

/** The reason why the server closed the connection of a watch. In both cases the watcher was too slow. */
public enum CutReason {
    /** The watcher did not read its events. */
    SLOW,
    /** The recent commits no longer have the events that the watcher has yet to receive. */
    COMPACTED;

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
