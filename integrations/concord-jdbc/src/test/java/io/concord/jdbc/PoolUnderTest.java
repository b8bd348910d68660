package io.concord.jdbc;

import com.alibaba.druid.pool.DruidDataSource;
import com.mchange.v2.c3p0.ComboPooledDataSource;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.apache.commons.dbcp2.BasicDataSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.context.annotation.Bean;

/** Pools of one connection. Where a pool has the settings, it is serializable, has no auto-commit, and resets nothing. */
enum PoolUnderTest {
    HIKARI,
    TOMCAT,
    DBCP2,
    DRUID,
    C3P0;

    /** The setting {@code pool} chooses the pool. */
    static class Beans {
        @Bean
        DataSource dataSource(@Value("${pool}") PoolUnderTest kind, @Value("${spring.datasource.url}") String url) {
            return kind.create(url);
        }
    }

    DataSource create(String url) {
        return switch (this) {
            case HIKARI -> {
                var pool = new HikariDataSource();
                pool.setJdbcUrl(url);
                pool.setMaximumPoolSize(1);
                pool.setAutoCommit(false);
                pool.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
                yield pool;
            }
            case TOMCAT -> {
                var pool = new org.apache.tomcat.jdbc.pool.DataSource();
                pool.setUrl(url);
                pool.setDriverClassName(DatabaseDriver.fromJdbcUrl(url).getDriverClassName());
                pool.setMaxActive(1);
                pool.setDefaultAutoCommit(false);
                pool.setDefaultTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
                yield pool;
            }
            case DBCP2 -> {
                var pool = new BasicDataSource();
                pool.setUrl(url);
                pool.setMaxTotal(1);
                pool.setDefaultAutoCommit(false);
                pool.setAutoCommitOnReturn(false);
                pool.setDefaultTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
                yield pool;
            }
            case DRUID -> {
                var pool = new DruidDataSource();
                pool.setUrl(url);
                pool.setMaxActive(1);
                pool.setDefaultAutoCommit(false);
                pool.setDefaultTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
                yield pool;
            }
            case C3P0 -> {
                var pool = new ComboPooledDataSource();
                pool.setJdbcUrl(url);
                pool.setMinPoolSize(1);
                pool.setMaxPoolSize(1);
                yield pool;
            }
        };
    }

    static void execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
