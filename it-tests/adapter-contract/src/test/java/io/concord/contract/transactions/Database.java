package io.concord.contract.transactions;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** A database with snapshots, whose connections show a test each commit. */
final class Database extends AbstractDataSource implements AutoCloseable {
    private final String url = "jdbc:h2:mem:" + UUID.randomUUID();
    private final SingleConnectionDataSource own = new SingleConnectionDataSource(url, true);
    private final JdbcTemplate outside = new JdbcTemplate(own);
    private final Thread watched = Thread.currentThread();

    /** Runs on the test's thread, just before the database commits. */
    Runnable beforeCommit = () -> {};

    /** Whether the next commit of the test's thread succeeds, and then throws. */
    boolean losesAnswer;

    Database() {
        outside.execute("create table product (id int primary key, price int)");
    }

    void insert(int id) {
        outside.update("insert into product values (?, 0)", id);
    }

    int committed(int id) {
        return Product.priceIn(outside, id);
    }

    @Override
    public Connection getConnection() throws SQLException {
        var real = DriverManager.getConnection(url);
        real.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        return (Connection) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Connection.class},
                (proxy, method, arguments) -> call(real, method, arguments));
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        return getConnection();
    }

    private @Nullable Object call(Connection real, Method method, Object[] arguments) throws Throwable {
        boolean isWatched = Thread.currentThread().equals(watched);
        boolean isCommit = method.getName().equals("commit");
        boolean restoresAutoCommit = method.getName().equals("setAutoCommit") && arguments[0].equals(true);
        if (isWatched && (isCommit || restoresAutoCommit)) {
            beforeCommit.run();
        }
        Object result;
        try {
            result = method.invoke(real, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
        if (isWatched && isCommit && losesAnswer) {
            losesAnswer = false;
            throw new SQLException("the connection has closed", "08006");
        }
        return result;
    }

    @Override
    public void close() {
        own.destroy();
    }
}
