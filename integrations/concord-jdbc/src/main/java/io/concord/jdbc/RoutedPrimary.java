package io.concord.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * Leads Concord's own statements to the primary if a router's default is a replica, whose catalog and change table can be old. The
 * primary is the only target that is no replica and has a database of the same name. Without such a target, the default stays.
 */
final class RoutedPrimary extends DelegatingDataSource {
    private final DataSource source;
    private final AbstractRoutingDataSource router;
    private final ObservedDataSources sources;
    private volatile DataSource chosen;

    private RoutedPrimary(DataSource source, AbstractRoutingDataSource router, ObservedDataSources sources) {
        this.source = source;
        this.router = router;
        this.sources = sources;
        this.chosen = source;
    }

    static DataSource of(DataSource source, ObservedDataSources sources) {
        return Pool.innermost(source) instanceof AbstractRoutingDataSource router
                ? new RoutedPrimary(source, router, sources)
                : source;
    }

    @Override
    public DataSource getTargetDataSource() {
        return chosen;
    }

    @Override
    public Connection getConnection() throws SQLException {
        Connection connection = null;
        try {
            connection = chosen.getConnection();
            if (!isReplica(connection)) {
                return connection;
            }
            var name = connection.getCatalog();
            connection.close();
            chosen = primaryOf(name);
            return chosen.getConnection();
        } catch (SQLException | RuntimeException e) {
            JdbcUtils.closeConnection(connection);
            chosen = source;
            throw e;
        }
    }

    private DataSource primaryOf(@Nullable String name) throws SQLException {
        var byAddress = new HashMap<String, DataSource>();
        SQLException failure = null;
        for (var target : router.getResolvedDataSources().values()) {
            try (var connection = target.getConnection()) {
                if (Objects.equals(name, connection.getCatalog()) && !isReplica(connection)) {
                    byAddress.put(Database.addressOf(connection), target);
                }
            } catch (SQLException e) {
                failure = e;
            }
        }
        if (byAddress.isEmpty() && failure != null) {
            throw failure;
        }
        return byAddress.size() == 1
                ? sources.observed(byAddress.values().iterator().next())
                : source;
    }

    private static boolean isReplica(Connection connection) throws SQLException {
        try (var autoCommit = AutoCommit.on(connection)) {
            return Replication.isReplica(autoCommit.connection());
        }
    }
}
