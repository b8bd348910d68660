package io.concord.jdbc;

import io.concord.spring.DatabaseFollower;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Connects the loads of each thread with its statements and its open transactions. Thread-safe. */
// Justification: each application context has its own state, and leaves no object in an idle thread.
@SuppressWarnings("ThreadLocalUsage")
final class Follower implements DatabaseFollower {
    final Database database;
    final TableLists lists;
    volatile Sessions sessions = Sessions.NONE;

    private final ThreadLocal<@Nullable Recording> recording = new ThreadLocal<>();
    private final ThreadLocal<@Nullable List<Uncommitted>> writers = new ThreadLocal<>();

    /** The tables that one connection has changed in its open transaction. */
    static final class Uncommitted {
        volatile Set<String> tables = Set.of();
    }

    Follower(Database database, TableLists lists) {
        this.database = database;
        this.lists = lists;
    }

    @Override
    public Load beginLoad(OptionalLong oldestData) {
        var load = new Recording(this, recording.get(), oldestData);
        recording.set(load);
        return load;
    }

    /** Returns the innermost load of this thread, or null. */
    @Nullable Recording recording() {
        return recording.get();
    }

    void resume(@Nullable Recording outer) {
        recording.set(outer);
    }

    /** Notes that this thread uses a connection with changes. It counts until its tables are empty. */
    void join(Uncommitted changes) {
        var own = Objects.requireNonNullElseGet(writers.get(), ArrayList<Uncommitted>::new);
        if (!own.contains(changes)) {
            own.removeIf(ended -> ended.tables.isEmpty());
            own.add(changes);
            writers.set(own);
        }
    }

    /** Returns whether a transaction of this thread has changed one of these tables. */
    boolean hasUncommitted(Set<String> tables) {
        var own = writers.get();
        if (own == null) {
            return false;
        }
        own.removeIf(ended -> ended.tables.isEmpty());
        if (own.isEmpty()) {
            writers.remove();
        }
        return own.stream()
                .anyMatch(
                        open -> open.tables.contains(Effect.EVERY_TABLE) || !Collections.disjoint(open.tables, tables));
    }
}
