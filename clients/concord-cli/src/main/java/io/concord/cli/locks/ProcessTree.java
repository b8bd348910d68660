package io.concord.cli.locks;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The processes of a command: the first one, those with its {@link #mark}, and their descendants. A process that was found once stays
 * in the tree when its parent ends. Not thread-safe.
 */
final class ProcessTree {
    private static final long MARK_MIN = 1L << 40;
    private static final long MARK_MAX = 1L << 62;

    private final long mark = ThreadLocalRandom.current().nextLong(MARK_MIN, MARK_MAX);
    private final Set<ProcessHandle> known = new LinkedHashSet<>();
    private List<Long> unmarked = List.of();

    /**
     * Returns the number that the launcher sets as the command's limit of file locks. Linux ignores this limit. A process inherits
     * it even if it loses its parent, its session and its environment.
     */
    long mark() {
        return mark;
    }

    void add(ProcessHandle first) {
        known.add(first);
        unmarked = List.of(first.pid());
    }

    /** Looks through all processes of the machine for new ones. */
    void search() {
        known.removeIf(process -> !Proc.isRunning(process));
        var children = new HashMap<Long, List<ProcessHandle>>();
        ProcessHandle.allProcesses().forEach(process -> {
            process.parent()
                    .ifPresent(parent -> children.computeIfAbsent(parent.pid(), id -> new ArrayList<>())
                            .add(process));
            if (isMarked(process)) {
                known.add(process);
            }
        });
        var parents = new ArrayDeque<>(known);
        while (!parents.isEmpty()) {
            children.getOrDefault(parents.remove().pid(), List.of()).stream()
                    .filter(known::add)
                    .forEach(parents::add);
        }
        known.removeIf(process -> !Proc.isRunning(process));
        unmarked = known.stream()
                .filter(process -> !isMarked(process))
                .map(ProcessHandle::pid)
                .toList();
    }

    /** Returns whether all processes have ended. Searches twice, because a process can fork and end during one search. */
    boolean hasEnded() {
        for (int i = 0; i < 2 && known.stream().noneMatch(Proc::isRunning); i++) {
            search();
        }
        return known.isEmpty();
    }

    /** Sends SIGTERM to all processes. */
    void terminate() {
        search();
        known.forEach(ProcessHandle::destroy);
    }

    /** Sends SIGKILL to all processes. */
    void kill() {
        search();
        known.forEach(ProcessHandle::destroyForcibly);
    }

    /** Returns the ids of the processes that the last search has found. */
    List<Long> ids() {
        return known.stream().map(ProcessHandle::pid).toList();
    }

    /** Returns those of {@link #ids} that have no mark. */
    List<Long> unmarked() {
        return unmarked;
    }

    private boolean isMarked(ProcessHandle process) {
        return Proc.value(process, "limits", "Max file locks")
                .filter(String.valueOf(mark)::equals)
                .isPresent();
    }
}
