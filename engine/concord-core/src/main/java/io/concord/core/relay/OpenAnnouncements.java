package io.concord.core.relay;

import io.concord.core.model.Namespace;
import io.concord.core.operation.Invalidated;
import io.concord.core.operation.Notice;
import io.concord.core.state.Subscriptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The announcements that one leader has received, and that have not ended. Not thread-safe. */
final class OpenAnnouncements {
    /** Counts as {@link Journal#sizeOf} does. */
    private static final int SIZE_MAX = 1 << 18;

    private static final int SLOTS_MAX = Subscriptions.SLOTS_MAX / 2;

    /** The state of a writer's subscriber. Each step towards the end applies the evictions on crash, because a commit may still have been under way. */
    enum Life {
        ACTIVE,
        SUSPENDED,
        GONE
    }

    private record Id(Writer writer, long announcement) {}

    private record Open(Notice notice, long number, long sinceMillis, Life writer) {
        int size() {
            return sizeOf(notice);
        }
    }

    private final Map<Id, Open> open = new LinkedHashMap<>();
    private int size;

    private static int sizeOf(Notice notice) {
        return Journal.sizeOf(notice.evicted()) + Journal.sizeOf(notice.onCrash());
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    boolean hasRoomFor(List<Notice> notices) {
        int needed = notices.stream()
                .filter(notice -> notice.announcement() != Notice.PLAIN)
                .mapToInt(OpenAnnouncements::sizeOf)
                .sum();
        return size + needed <= SIZE_MAX;
    }

    void add(Writer writer, Notice notice, long number, Life life, long nowMillis) {
        end(writer, notice.announcement());
        var added = new Open(notice, number, nowMillis, life);
        open.put(new Id(writer, notice.announcement()), added);
        size += added.size();
    }

    /** Returns the keys that were announced; none if the announcement is not open. */
    List<Notice.Part> end(Writer writer, long announcement) {
        var ended = open.remove(new Id(writer, announcement));
        size -= ended == null ? 0 : ended.size();
        return ended == null ? List.of() : ended.notice().evicted();
    }

    /** Ends the announcements that have expired. Returns their keys, and the evictions on crash that are due. */
    List<Notice.Part> due(Function<Writer, Life> lives, long nowMillis) {
        var parts = new ArrayList<Notice.Part>();
        for (var each = open.entrySet().iterator(); each.hasNext(); ) {
            var entry = each.next();
            var one = entry.getValue();
            var life = lives.apply(entry.getKey().writer());
            if (nowMillis - one.sinceMillis() >= Notice.OPEN_MILLIS_MAX) {
                parts.addAll(one.notice().evicted());
                parts.addAll(one.notice().onCrash());
                size -= one.size();
                each.remove();
            } else if (life != one.writer()) {
                parts.addAll(life == Life.ACTIVE ? List.of() : one.notice().onCrash());
                entry.setValue(new Open(one.notice(), one.number(), one.sinceMillis(), life));
            }
        }
        return parts;
    }

    /** Returns the keys of these caches that other writers have announced. */
    Map<Namespace, Invalidated> of(Set<Namespace> caches, Writer reader) {
        var found = new HashMap<Namespace, Journal.Keys>();
        int slotsLeft = SLOTS_MAX;
        for (var entry : open.entrySet()) {
            var one = entry.getValue();
            for (var part : one.notice().evicted()) {
                if (caches.contains(part.namespace())
                        && !entry.getKey().writer().equals(reader)) {
                    slotsLeft -= found.computeIfAbsent(part.namespace(), first -> new Journal.Keys())
                            .add(part, one.number(), slotsLeft);
                }
            }
        }
        var result = new HashMap<Namespace, Invalidated>();
        found.forEach((cache, keys) -> result.put(cache, keys.toInvalidated()));
        return result;
    }
}
