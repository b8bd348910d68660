package io.concord.jdbc;

import io.concord.cache.internal.sql.Words.Trait;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import net.ttddyy.dsproxy.ExecutionInfo;
import net.ttddyy.dsproxy.QueryInfo;
import net.ttddyy.dsproxy.listener.MethodExecutionContext;
import net.ttddyy.dsproxy.listener.MethodExecutionListener;
import net.ttddyy.dsproxy.listener.QueryExecutionListener;
import org.jspecify.annotations.Nullable;

/**
 * Watches one borrowed connection. It gives the statements to the running load, and evicts the changed tables around each commit. A
 * rollback evicts them, too: a table may have no transactions.
 */
final class ObservedConnection implements QueryExecutionListener, MethodExecutionListener {
    private static final System.Logger LOG = System.getLogger(ObservedConnection.class.getName());
    private static final Set<String> EVERYTHING = Set.of(Effect.EVERY_TABLE);

    private final Follower follower;
    private final Connection connection;
    private final Set<String> logged;
    private final Follower.Uncommitted uncommitted = new Follower.Uncommitted();

    /** The {@link Effect#unlistedWrites} of the transaction. */
    private Set<String> unlisted = Set.of();

    /** When the transaction ran its first statement, which can fix its snapshot. */
    private OptionalLong beganNanos = OptionalLong.empty();

    /** Whether the ends of its transactions or some of its writes are not seen. Its changes then count until it is closed. */
    private boolean isUnsure;

    private @Nullable Runnable commitEnd;

    /** @param logged the warnings that the connections have logged so far */
    ObservedConnection(Follower follower, Connection connection, Set<String> logged) {
        this.follower = follower;
        this.connection = connection;
        this.logged = logged;
    }

    @Override
    public void beforeQuery(ExecutionInfo execution, List<QueryInfo> queries) {
        if (beganNanos.isEmpty()) {
            beganNanos = OptionalLong.of(System.nanoTime());
        }
        boolean writes = false;
        boolean mayCommit = false;
        for (var query : queries) {
            var effect = follower.database.effectOf(query.getQuery());
            isUnsure |= effect.has(Trait.BEGINS);
            mayCommit |= effect.has(Trait.MAY_COMMIT);
            writes |= !effect.writes().isEmpty() || !effect.unlistedWrites().isEmpty();
            unlisted = union(unlisted, effect.unlistedWrites());
            add(effect.writes());
            if (!effect.unseenWrite().isEmpty() && !effect.has(Trait.CHANGES_CATALOG)) {
                explain(effect.unseenWrite());
            }
            var load = follower.recording();
            if (load != null) {
                record(load, effect);
            }
        }
        if (mayCommit || (writes && isAutoCommit())) {
            beginCommit();
        }
    }

    private void record(Recording load, Effect effect) {
        load.read(effect.reads());
        if (follower.database.hasOldCatalog()) {
            load.discard();
            return;
        }
        try {
            load.doubt(follower.database.obstacleOf(effect, connection));
        } catch (SQLException e) {
            load.discard();
        }
        load.doubt(effect.obstacle());
        if (isUnsure || !isAutoCommit()) {
            beganNanos.ifPresent(load::age);
        }
    }

    private void add(Set<String> written) {
        uncommitted.tables = union(uncommitted.tables, written);
        if (!uncommitted.tables.isEmpty()) {
            follower.join(uncommitted);
        }
    }

    private static Set<String> union(Set<String> known, Set<String> more) {
        if (known.containsAll(more)) {
            return known;
        }
        var all = new HashSet<>(known);
        all.addAll(more);
        return all;
    }

    private boolean isAutoCommit() {
        try {
            return connection.getAutoCommit();
        } catch (SQLException brokenSoTheStatementFails) {
            return false;
        }
    }

    private void beginCommit() {
        beginEviction(true);
    }

    private void beginEviction(boolean announces) {
        if (!uncommitted.tables.isEmpty() || !unlisted.isEmpty()) {
            commitEnd = follower.lists.commit(uncommitted.tables, unlisted, announces);
        }
    }

    @Override
    public void afterQuery(ExecutionInfo execution, List<QueryInfo> queries) {
        if (commitEnd != null) {
            endCommit(isAutoCommit());
        }
    }

    private void endCommit(boolean hasEnded) {
        var end = commitEnd;
        commitEnd = null;
        if (end != null) {
            end.run();
        }
        if (hasEnded && !isUnsure) {
            uncommitted.tables = Set.of();
            unlisted = Set.of();
        }
    }

    @Override
    public void beforeMethod(MethodExecutionContext call) {
        if (call.getTarget() == connection && mayCommit(call)) {
            beginCommit();
        }
    }

    /** H2 commits when the isolation is set. */
    private static boolean mayCommit(MethodExecutionContext call) {
        return switch (call.getMethod().getName()) {
            case "commit", "setTransactionIsolation" -> true;
            case "setAutoCommit" -> (Boolean) call.getMethodArgs()[0];
            default -> false;
        };
    }

    @Override
    public void afterMethod(MethodExecutionContext call) {
        if (call.getTarget() != connection) {
            return;
        }
        var arguments = call.getMethodArgs() == null ? new Object[0] : call.getMethodArgs();
        switch (call.getMethod().getName()) {
            case "commit", "setAutoCommit" -> {
                if (mayCommit(call)) {
                    ended(call.getThrown() == null);
                }
            }
            case "setTransactionIsolation" -> endCommit(false);
            case "rollback" -> {
                if (arguments.length == 0) {
                    endedWithoutCommit();
                }
            }
            case "close", "abort" -> {
                isUnsure = false;
                endedWithoutCommit();
            }
            case "unwrap" -> {
                if (call.getThrown() == null) {
                    escaped("each connection that the application unwraps");
                }
            }
            case "createStatement" -> created(arguments, 1);
            case "prepareStatement", "prepareCall" -> prepared(arguments);
            default -> {}
        }
    }

    private void ended(boolean isCertain) {
        beganNanos = isCertain && !isUnsure ? OptionalLong.empty() : beganNanos;
        endCommit(isCertain);
    }

    private void endedWithoutCommit() {
        beginEviction(false);
        ended(true);
    }

    /** A batch runs later, but its transaction expects to see it. */
    private void prepared(Object[] arguments) {
        created(arguments, 2);
        if (arguments[0] instanceof String sql) {
            var written = follower.database.effectOf(sql).writes();
            if (!written.isEmpty() && !isAutoCommit()) {
                add(written);
            }
        }
    }

    private void created(Object[] arguments, int concurrency) {
        if (arguments.length > concurrency && Objects.equals(arguments[concurrency], ResultSet.CONCUR_UPDATABLE)) {
            escaped("each connection with an updatable result set");
        }
    }

    private void escaped(String cause) {
        isUnsure = true;
        add(EVERYTHING);
        explain(cause);
    }

    private void explain(String cause) {
        if (follower.database.isKnown() && logged.add(cause)) {
            LOG.log(System.Logger.Level.WARNING, "All followed tables are evicted by " + cause);
        }
    }
}
