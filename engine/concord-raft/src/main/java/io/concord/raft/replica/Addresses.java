package io.concord.raft.replica;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The process that gets the messages for each member: the one that was seen last, in a view of the transport or as a sender. Any
 * thread may use it.
 *
 * @param <A> the address of a process
 */
public final class Addresses<A> {
    private final Map<String, A> lastSeen = new ConcurrentHashMap<>();
    private final Map<String, A> lastLeft = new HashMap<>();
    private Map<A, String> view = Map.of();

    /** Returns null if the member was never seen. */
    public @Nullable A of(String id) {
        return lastSeen.get(id);
    }

    /** Takes the connected processes with their ids. The last one of each id gets its messages. */
    public synchronized void onView(Map<A, String> processes) {
        view.forEach((process, id) -> {
            if (!processes.containsKey(process)) {
                lastLeft.put(id, process);
            }
        });
        processes.forEach((process, id) -> {
            lastSeen.put(id, process);
            lastLeft.remove(id, process);
        });
        view = processes;
    }

    /** A late message of a process that has left does not displace its successor, because a learner never speaks first. */
    public synchronized void heard(String id, A process) {
        if (!process.equals(lastLeft.get(id)) || !view.containsValue(id)) {
            lastSeen.put(id, process);
        }
    }

    public synchronized void clear() {
        lastSeen.clear();
        lastLeft.clear();
        view = Map.of();
    }
}
