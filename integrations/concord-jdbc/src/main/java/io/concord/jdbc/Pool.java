package io.concord.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.beans.BeanUtils;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A pool that can open a connection outside its limit. The pool's own factory opens it, so it has the same driver, credentials and TLS
 * settings. Public methods are called by name, because the module depends on no pool.
 */
record Pool(Product product, DataSource source) {
    enum Product {
        HIKARI("com.zaxxer.hikari.HikariDataSource"),
        TOMCAT("org.apache.tomcat.jdbc.pool.DataSource"),
        DBCP2("org.apache.commons.dbcp2.BasicDataSource"),
        DRUID("com.alibaba.druid.pool.DruidDataSource"),
        C3P0("com.mchange.v2.c3p0.ComboPooledDataSource");

        private final @Nullable Class<?> type;

        Product(String name) {
            type = ClassUtils.isPresent(name, Pool.class.getClassLoader()) ? load(name) : null;
        }
    }

    private static Class<?> load(String name) {
        return ClassUtils.resolveClassName(name, Pool.class.getClassLoader());
    }

    /** Removes Spring's wrappers, because {@code unwrap} does not work with every pool. */
    static DataSource innermost(DataSource source) {
        var inner = AopProxyUtils.getSingletonTarget(source);
        if (inner == null && source instanceof ScopedObject scoped) {
            inner = scoped.getTargetObject();
        } else if (inner == null && source instanceof DelegatingDataSource wrapper) {
            inner = wrapper.getTargetDataSource();
        }
        return inner instanceof DataSource target ? innermost(target) : source;
    }

    /** Returns the pool that serves this source now; empty if it is of another product, or a wrapper hides it. */
    static Optional<Pool> behind(DataSource source) {
        var inner = innermost(source);
        try {
            for (var product : Product.values()) {
                var type = product.type;
                if (type != null && (type.isInstance(inner) || inner.isWrapperFor(type))) {
                    var pool = type.isInstance(inner) ? inner : (DataSource) inner.unwrap(type);
                    return Optional.of(new Pool(product, innermost(pool)));
                }
            }
            return Optional.empty();
        } catch (SQLException | UnsupportedOperationException cannotUnwrap) {
            return Optional.empty();
        }
    }

    /** Returns a new connection with auto-commit. The pool must have lent one before, because pools start lazily. */
    Connection open() throws SQLException {
        var connection = (Connection)
                switch (product) {
                    case HIKARI -> ofHikari();
                    case TOMCAT -> ofTomcat();
                    case DBCP2 ->
                        call(source, "getConnectionPool", "getFactory", "getConnectionFactory", "createConnection");
                    case DRUID -> call(source, "createPhysicalConnection", "getPhysicalConnection");
                    case C3P0 -> call(source, "getConnectionPoolDataSource", "getNestedDataSource", "getConnection");
                };
        try {
            connection.setAutoCommit(true);
            switch (product) {
                case HIKARI ->
                    initialize(
                            connection,
                            get(source, "getCatalog"),
                            get(source, "getSchema"),
                            get(source, "getConnectionInitSql"));
                case TOMCAT -> initialize(connection, null, null, get(source, "getInitSQL"));
                case DBCP2 ->
                    initialize(
                            connection,
                            get(source, "getDefaultCatalog"),
                            get(source, "getDefaultSchema"),
                            get(source, "getConnectionInitSqls"));
                case DRUID, C3P0 -> {}
            }
            return connection;
        } catch (SQLException | RuntimeException e) {
            JdbcUtils.closeConnection(connection);
            throw e;
        }
    }

    /** HikariCP 6 added the credentials, and version 7 their provider. */
    private Connection ofHikari() throws SQLException {
        var provider = Objects.requireNonNullElse(get(source, "getCredentialsProvider"), source);
        var credentials = Objects.requireNonNullElse(get(provider, "getCredentials"), source);
        var driver = (DataSource) call(source, "getHikariPoolMXBean", "getUnwrappedDataSource");
        return get(credentials, "getUsername") instanceof String user
                ? driver.getConnection(user, (String) get(credentials, "getPassword"))
                : driver.getConnection();
    }

    private Object ofTomcat() throws SQLException {
        var pooled = BeanUtils.instantiateClass(
                BeanUtils.getResolvableConstructor(load("org.apache.tomcat.jdbc.pool.PooledConnection")),
                call(source, "getPoolProperties"),
                call(source, "getPool"));
        get(pooled, "connect");
        if (get(pooled, "getXAConnection") != null) {
            // Closing the handle would leave the XA connection open.
            get(pooled, "release");
            throw new SQLException("the pool has XA connections");
        }
        return call(pooled, "getConnection");
    }

    /** @param sql one statement, or a list */
    private static void initialize(
            Connection connection, @Nullable Object catalog, @Nullable Object schema, @Nullable Object sql)
            throws SQLException {
        if (catalog instanceof String name) {
            connection.setCatalog(name);
        }
        if (schema instanceof String name) {
            connection.setSchema(name);
        }
        if (sql != null) {
            try (var statement = connection.createStatement()) {
                for (Object one : sql instanceof List<?> list ? list : List.of(sql)) {
                    statement.execute(one.toString());
                }
            }
        }
    }

    /** Calls each method on the result of the one before. */
    private static Object call(Object target, String... methods) throws SQLException {
        var result = target;
        for (var method : methods) {
            result = get(result, method);
            if (result == null) {
                throw new SQLException("this version of the pool does not support " + method);
            }
        }
        return result;
    }

    /** Also returns null if this version lacks the method. */
    private static @Nullable Object get(Object target, String name) {
        var method = ReflectionUtils.findMethod(target.getClass(), name);
        if (method == null) {
            return null;
        }
        ReflectionUtils.makeAccessible(method);
        return ReflectionUtils.invokeMethod(method, target);
    }
}
