package io.concord.jdbc;

import io.concord.cache.adapter.sql.Lexer;
import io.concord.cache.adapter.sql.Syntax;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Set;
import org.springframework.core.io.ClassPathResource;

/** A database product, with its ways to read the catalog. Each has its queries in a file of this package. */
enum Dialect {
    POSTGRESQL("postgresql.sql"),
    MARIADB("mysql.sql"),
    MYSQL("mysql.sql"),
    H2("h2.sql");

    /** A migration can lock the catalog. */
    static final int QUERY_SECONDS_MAX = 10;

    private static final int POSTGRESQL_NAME_LENGTH_MAX = 63;

    private final String file;

    Dialect(String file) {
        this.file = file;
    }

    static Dialect of(DatabaseMetaData database) throws SQLException {
        return switch (database.getDatabaseProductName()) {
            case "PostgreSQL" -> POSTGRESQL;
            case "MariaDB", "MySQL" -> database.getDatabaseProductVersion().contains("MariaDB") ? MARIADB : MYSQL;
            case "H2" -> H2;
            default ->
                throw new CannotFollowException(
                        "the database is " + database.getDatabaseProductName(),
                        "Use PostgreSQL, MariaDB, MySQL or H2, or evict with @CacheEvict");
        };
    }

    boolean isMysql() {
        return this == MARIADB || this == MYSQL;
    }

    Lexer lexer(boolean allowsBackslashes) {
        return switch (this) {
            case POSTGRESQL -> new Lexer(Syntax.POSTGRESQL.lexer().rules(), POSTGRESQL_NAME_LENGTH_MAX);
            case H2 -> Syntax.H2.lexer();
            case MARIADB, MYSQL ->
                allowsBackslashes ? Syntax.MYSQL.lexer() : Syntax.MYSQL.lexer().without(Lexer.Rule.BACKSLASHES);
        };
    }

    String quoted(String name) {
        var quote = isMysql() ? "`" : "\"";
        return quote + name.replace(quote, quote + quote) + quote;
    }

    String quoted(String schema, String name) {
        return quoted(schema) + "." + quoted(name);
    }

    /** Returns an expression for a text on PostgreSQL or MariaDB. Hex digits are safe in every SQL mode. */
    String literal(String text) {
        var hex = HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
        return isMysql() ? "_utf8mb4 x'" + hex + "'" : "convert_from(decode('" + hex + "', 'hex'), 'UTF8')";
    }

    /** Returns facts that change whenever the catalog does, and are cheap to read; empty if the database has none. MariaDB also needs {@link MariadbDdl}. */
    Set<Fact> version(Connection connection) throws SQLException {
        return switch (this) {
            case POSTGRESQL -> read(connection, "postgresql-version.sql");
            case MARIADB -> read(connection, "mariadb-version.sql");
            case MYSQL, H2 -> Set.of();
        };
    }

    Set<Fact> facts(Connection connection) throws SQLException {
        if (this == MYSQL) {
            requireVisibleTriggers(connection);
        }
        return read(connection, file);
    }

    /** MySQL hides triggers from a user without this privilege. */
    private static void requireVisibleTriggers(Connection connection) throws SQLException {
        try (var statement = connection.createStatement();
                var grants = statement.executeQuery("show grants")) {
            while (grants.next()) {
                if (grants.getString(1).matches("GRANT [^`]*\\b(ALL PRIVILEGES|TRIGGER)\\b.* ON \\S+[.][*] .*")) {
                    return;
                }
            }
        }
        throw new CannotFollowException(
                "MySQL hides its triggers from this user", "Grant it the privilege TRIGGER on the database");
    }

    private Set<Fact> read(Connection connection, String file) throws SQLException {
        var facts = new HashSet<Fact>();
        try (var statement = connection.createStatement()) {
            // H2 would keep the timeout for the connection.
            if (this != H2) {
                statement.setQueryTimeout(QUERY_SECONDS_MAX);
            }
            // PostgreSQL knows this hint only since version 12.
            boolean lacksHint = this == POSTGRESQL && connection.getMetaData().getDatabaseMajorVersion() < 12;
            var script = lacksHint ? text(file).replace(" not materialized", "") : text(file);
            for (var query : script.split(";", -1)) {
                if (!query.isBlank()) {
                    try (var rows = statement.executeQuery(query.strip())) {
                        while (rows.next()) {
                            facts.add(new Fact(
                                    Fact.Kind.valueOf(text(rows, 1)), text(rows, 2), text(rows, 3), text(rows, 4)));
                        }
                    }
                }
            }
        }
        return facts;
    }

    private static String text(ResultSet row, int column) throws SQLException {
        return Objects.requireNonNullElse(row.getString(column), "");
    }

    private static String text(String file) {
        try {
            return new ClassPathResource(file, Dialect.class).getContentAsString(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
