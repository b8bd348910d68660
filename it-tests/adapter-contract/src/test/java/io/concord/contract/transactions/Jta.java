package io.concord.contract.transactions;

import static java.util.Objects.requireNonNull;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** The transactions of a server with one resource. As such a server does, it reports a failed commit as a rollback. */
final class Jta {
    private final Database database;

    // Justification: each shop has its own transactions.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable Open> current = new ThreadLocal<>();

    /** Stands for the event by which some servers report a new transaction. */
    Runnable afterBegin = () -> {};

    private static final class Open {
        final Connection connection;
        final Map<Object, Object> resources = new HashMap<>();
        final List<Synchronization> interposed = new ArrayList<>();
        final List<Runnable> beforeCommit = new ArrayList<>();
        final List<Runnable> afterEnd = new ArrayList<>();

        Open(Connection connection) {
            this.connection = connection;
        }
    }

    Jta(Database database) {
        this.database = database;
    }

    JdbcTemplate jdbc() {
        var open = current.get();
        return new JdbcTemplate(open == null ? database : new SingleConnectionDataSource(open.connection, true));
    }

    TransactionSynchronizationRegistry registry() {
        var type = TransactionSynchronizationRegistry.class;
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> switch (method.getName()) {
                    case "getResource" -> open().resources.get(arguments[0]);
                    case "putResource" -> open().resources.put(arguments[0], arguments[1]);
                    case "registerInterposedSynchronization" ->
                        open().interposed.add((Synchronization) arguments[0]);
                    default -> current.get() == null ? Status.STATUS_NO_TRANSACTION : Status.STATUS_ACTIVE;
                }));
    }

    private Open open() {
        return requireNonNull(current.get());
    }

    void listen(boolean isBeforeCommit, Runnable listener) {
        var open = current.get();
        if (open != null) {
            (isBeforeCommit ? open.beforeCommit : open.afterEnd).add(listener);
        }
    }

    void within(Runnable body) {
        if (current.get() != null) {
            body.run();
            return;
        }
        try {
            run(new Open(database.getConnection()), body);
        } catch (SQLException e) {
            throw new IllegalStateException("the transaction has rolled back", e);
        }
    }

    /** Suspends the thread's transaction, as {@code NOT_SUPPORTED} does. */
    void outside(Runnable body) {
        var suspended = current.get();
        current.remove();
        try {
            body.run();
        } finally {
            current.set(suspended);
        }
    }

    private void run(Open open, Runnable body) throws SQLException {
        int status = Status.STATUS_ROLLEDBACK;
        current.set(open);
        try (var connection = open.connection) {
            afterBegin.run();
            connection.setAutoCommit(false);
            body.run();
            List.copyOf(open.beforeCommit).forEach(Runnable::run);
            open.interposed.forEach(Synchronization::beforeCompletion);
            connection.commit();
            status = Status.STATUS_COMMITTED;
        } finally {
            current.remove();
            for (var callback : open.interposed) {
                callback.afterCompletion(status);
            }
            open.afterEnd.forEach(Runnable::run);
        }
    }
}
