package io.concord.jcache.hibernate;

import io.concord.cache.adapter.sql.SqlText;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.hibernate.boot.registry.StandardServiceInitiator;
import org.hibernate.cache.spi.RegionFactory;
import org.hibernate.engine.jdbc.internal.JdbcServicesImpl;
import org.hibernate.engine.jdbc.internal.JdbcServicesInitiator;
import org.hibernate.engine.jdbc.spi.JdbcServices;
import org.hibernate.engine.jdbc.spi.SqlStatementLogger;
import org.hibernate.service.spi.ServiceRegistryImplementor;
import org.hibernate.sql.exec.spi.ExecutionContext;
import org.hibernate.sql.exec.spi.JdbcMutationExecutor;
import org.hibernate.sql.exec.spi.JdbcOperation;
import org.hibernate.sql.exec.spi.JdbcOperationQuery;
import org.hibernate.sql.exec.spi.JdbcSelectExecutor;
import org.jspecify.annotations.Nullable;

/**
 * Sees the statements in HQL and SQL. Hibernate evicts too little after an update, and nothing after a query that writes. It also
 * takes a cached query for current as long as its declared tables are, although the SQL can name more.
 */
// Justification: Hibernate's services are Serializable in name only.
@SuppressWarnings("serial")
final class StatementObserver extends JdbcServicesImpl {
    private final JdbcSelectExecutor selects =
            Proxies.of(JdbcSelectExecutor.class, (proxy, method, arguments) -> select(method, arguments));
    private volatile @Nullable ProcedureCalls procedures;

    static StandardServiceInitiator<JdbcServices> initiator() {
        return new JdbcServicesInitiator() {
            @Override
            public JdbcServices initiateService(Map<String, Object> settings, ServiceRegistryImplementor registry) {
                return new StatementObserver();
            }
        };
    }

    /** Does nothing if the application has replaced Hibernate's services for JDBC. */
    static void start(ServiceRegistryImplementor registry) {
        if (registry.getService(JdbcServices.class) instanceof StatementObserver observer
                && observer.procedures == null
                && registry.getService(RegionFactory.class) instanceof ConcordRegionFactory regions) {
            observer.procedures = new ProcedureCalls(observer.getSqlStatementLogger(), regions);
        }
    }

    @Override
    public SqlStatementLogger getSqlStatementLogger() {
        var observing = procedures;
        return observing == null ? super.getSqlStatementLogger() : observing;
    }

    @Override
    public JdbcMutationExecutor getJdbcMutationExecutor() {
        var executor = super.getJdbcMutationExecutor();
        return (update, bindings, statements, check, context) -> {
            int rows = executor.execute(update, bindings, statements, check, context);
            if (TransactionContext.exists(context.getSession())) {
                var declared = declaredTables(update);
                var text = tablesOf(context).read(update.getSqlString());
                // HQL also declares the tables that it only reads.
                boolean isHql = !update.getClass().getSimpleName().endsWith("Native");
                changed(isHql && hasTargetsAmong(declared, text) ? text.targets() : declared, text, context);
            }
            return rows;
        };
    }

    @Override
    public JdbcSelectExecutor getJdbcSelectExecutor() {
        return procedures == null ? super.getJdbcSelectExecutor() : selects;
    }

    private @Nullable Object select(Method method, Object @Nullable [] arguments) throws Throwable {
        var executor = super.getJdbcSelectExecutor();
        var context = contextAmong(arguments);
        if (arguments == null || context == null || !TransactionContext.exists(context.getSession())) {
            return Proxies.call(executor, method, arguments);
        }
        var query = (JdbcOperation) arguments[0];
        var text = tablesOf(context).read(query.getSqlString());
        if (Boolean.TRUE.equals(context.getQueryOptions().isResultCachingEnabled())) {
            var declared = declaredSpaces(query);
            TransactionContext.of(context.getSession()).undeclaredTables =
                    tablesOf(context).spacesOf(text.tables()).stream()
                            .filter(space -> !declared.contains(space))
                            .toList();
        }
        if (!text.isWrite()) {
            return Proxies.call(executor, method, arguments);
        }
        // A query also declares the tables of its results, so they count only if they include those that it writes.
        var declared = declaredTables(query);
        var written = hasTargetsAmong(declared, text) ? declared : Set.<String>of();
        // Before, so that its results are not cached. Afterwards, because it may have had no transaction.
        changed(written, text, context);
        try {
            return Proxies.call(executor, method, arguments);
        } finally {
            changed(written, text, context);
        }
    }

    private static @Nullable ExecutionContext contextAmong(Object @Nullable [] arguments) {
        for (var argument : arguments == null ? new Object[0] : arguments) {
            if (argument instanceof ExecutionContext context) {
                return context;
            }
        }
        return null;
    }

    private static Tables tablesOf(ExecutionContext context) {
        return TransactionContext.of(context.getSession()).tables();
    }

    private static Set<String> declaredSpaces(JdbcOperation statement) {
        var spaces = statement instanceof JdbcOperationQuery query ? query.getAffectedTableNames() : null;
        return spaces == null ? Set.of() : spaces;
    }

    private static Set<String> declaredTables(JdbcOperation statement) {
        return Tables.names(declaredSpaces(statement).toArray(String[]::new));
    }

    private static boolean hasTargetsAmong(Set<String> tables, SqlText text) {
        return !text.targets().isEmpty() && tables.containsAll(text.targets());
    }

    /** @param written none if they are unknown */
    private static void changed(Set<String> written, SqlText text, ExecutionContext context) {
        var tables = tablesOf(context);
        var all = new HashSet<>(written.isEmpty() ? tables.all() : written);
        all.addAll(text.targets());
        if (text.mayDelete()) {
            all.addAll(tables.sql.cascadesOf(all));
        }
        tables.changed(all, context.getSession());
    }
}
