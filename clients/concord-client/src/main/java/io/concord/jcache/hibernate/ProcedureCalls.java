package io.concord.jcache.hibernate;

import java.sql.SQLException;
import java.util.regex.Pattern;
import org.hibernate.SessionEventListener;
import org.hibernate.engine.jdbc.internal.Formatter;
import org.hibernate.engine.jdbc.spi.SqlStatementLogger;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.resource.jdbc.spi.JdbcSessionContext;

/**
 * Treats the call of a stored procedure as a change of all tables. Hibernate shows such a call only to its logger of statements,
 * without the session. So the logger notes the call, and the session that prepares it next on this thread adds it to its transaction.
 */
// Justification: Hibernate's services are Serializable in name only.
@SuppressWarnings("serial")
final class ProcedureCalls extends SqlStatementLogger {
    /** PostgreSQL and DB2 call some functions with a select. */
    private static final Pattern CALL = Pattern.compile("\\{|call |select \\* from ");

    private static final int FRAMES_MAX = 12;
    private static final ThreadLocal<Boolean> UNCLAIMED = new ThreadLocal<>();

    private final SqlStatementLogger logger;
    private final ConcordRegionFactory regions;

    ProcedureCalls(SqlStatementLogger logger, ConcordRegionFactory regions) {
        super(logger.isLogToStdout(), logger.isFormat(), false, logger.getLogSlowQuery());
        this.logger = logger;
        this.regions = regions;
    }

    /** Listens to a session from its first transaction on. */
    record Listener(SharedSessionContractImplementor session) implements SessionEventListener {
        @Override
        public void jdbcPrepareStatementEnd() {
            if (UNCLAIMED.get() != null && session.isTransactionInProgress()) {
                UNCLAIMED.remove();
                if (!isReadOnly()) {
                    var tables = TransactionContext.of(session).tables();
                    tables.changed(tables.all(), session);
                }
            }
        }

        private boolean isReadOnly() {
            try {
                var connection = session.getJdbcCoordinator().getLogicalConnection();
                return connection.isPhysicallyConnected()
                        && connection.getPhysicalConnection().isReadOnly();
            } catch (SQLException unknown) {
                return false;
            }
        }
    }

    @Override
    public void logStatement(String sql) {
        logger.logStatement(sql);
        if (CALL.matcher(sql).lookingAt() && isProcedure()) {
            UNCLAIMED.set(true);
        }
    }

    /** The custom SQL of an entity can be a call, too. It changes that entity. */
    private static boolean isProcedure() {
        return StackWalker.getInstance()
                .walk(frames -> frames.limit(FRAMES_MAX)
                        .anyMatch(frame -> frame.getClassName().startsWith("org.hibernate.procedure.")));
    }

    /** Hibernate calls this after each statement, also a fast one. Without a transaction, the database has committed it. */
    @Override
    public void logSlowQuery(String sql, long startNanos, JdbcSessionContext context) {
        logger.logSlowQuery(sql, startNanos, context);
        if (UNCLAIMED.get() != null) {
            UNCLAIMED.remove();
            regions.evictAllAfterCommit();
        }
    }

    @Override
    public void logStatement(String sql, Formatter formatter) {
        logger.logStatement(sql, formatter);
    }
}
