package io.concord.server.raft.member;

import java.util.LinkedHashMap;
import java.util.Map;

/** Lets the same log message through once a minute: a member that is refused tries again many times a second. */
public final class NoticeLimit {
    private static final long REPEAT_NANOS = 60_000_000_000L;
    private static final int REMEMBERED_MAX = 64;

    private final Map<String, Long> loggedAt = new LinkedHashMap<>();

    public synchronized boolean isNew(String text) {
        var now = System.nanoTime();
        var before = loggedAt.get(text);
        if (before != null && now - before < REPEAT_NANOS) {
            return false;
        }
        loggedAt.remove(text);
        loggedAt.put(text, now);
        if (loggedAt.size() > REMEMBERED_MAX) {
            loggedAt.remove(loggedAt.keySet().iterator().next());
        }
        return true;
    }
}
