package io.concord.jdbc;

import io.concord.spring.DatabaseFollower;
import java.util.Collection;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A running load, with the tables that it has read so far. Only its thread uses it. */
final class Recording implements DatabaseFollower.Load {
    final Set<String> tables = new HashSet<>();

    /** The names of the entities that it has asked Hibernate's session for. */
    final Set<String> entities = new HashSet<>();

    private final Follower follower;
    private final @Nullable Recording outer;
    private final Consumer<Recording> sessionsEnd;
    private long sinceNanos = System.nanoTime();
    private long stamp;
    private String obstacle = "";
    private boolean hasSource;
    private boolean isUntimely;

    Recording(Follower follower, @Nullable Recording outer, OptionalLong oldestData) {
        this.follower = follower;
        this.outer = outer;
        this.sessionsEnd = follower.sessions.begin();
        this.isUntimely = !follower.database.isKnown();
        this.stamp = isUntimely ? 0 : follower.database.changes().stamp();
        oldestData.ifPresent(this::age);
    }

    /** Notes that the load can see data of this {@link System#nanoTime}. */
    void age(long nanos) {
        if (!isUntimely && nanos - sinceNanos < 0) {
            sinceNanos = nanos;
            stamp = Math.min(stamp, follower.database.changes().stampAt(nanos));
        }
    }

    @Override
    public void doubt(String reason) {
        obstacle = obstacle.isEmpty() ? reason : obstacle;
    }

    /** Keeps the result from being stored, for a reason that passes by itself. */
    void discard() {
        isUntimely = true;
    }

    boolean isRefused() {
        return isUntimely || !obstacle.isEmpty();
    }

    /** Adds a statement, or the tables of another cached result. */
    void read(Collection<String> read) {
        hasSource = true;
        tables.addAll(read);
    }

    @Override
    public DatabaseFollower.Basis end(@Nullable Object result) {
        BooleanSupplier lazyParts;
        try {
            // The search loads a lazy collection behind a view of the JDK, so its SQL still belongs to this load.
            lazyParts = LazyParts.watch(result, this, follower.sessions);
        } finally {
            follower.resume(outer);
        }
        sessionsEnd.accept(this);
        if (!hasSource) {
            doubt("it runs no SQL on its own thread");
        }
        var unreported = follower.database.schema().unreported();
        tables.stream()
                .filter(unreported::contains)
                .forEach(table -> doubt("the table " + table + " lacks a trigger; the log has the SQL that adds it"));
        isUntimely |= follower.hasUncommitted(tables);
        if (outer != null) {
            passTo(outer);
        }
        if (isRefused()) {
            return new Sources.None(
                    new DatabaseFollower.Refusal(true, "", follower.database.isKnown() ? obstacle : ""));
        }
        return new Sources(follower, Set.copyOf(tables), new Sources.Age(stamp, sinceNanos), lazyParts);
    }

    private void passTo(Recording around) {
        around.read(tables);
        around.entities.addAll(entities);
        around.doubt(obstacle);
        around.age(sinceNanos);
        around.isUntimely |= isUntimely;
    }
}
