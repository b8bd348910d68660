package io.concord.jdbc;

import io.concord.cache.adapter.sql.Operation;
import io.concord.jdbc.ChangeTableChoice.Location;
import io.concord.jdbc.Fact.Kind;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.util.DigestUtils;

/** The change table and the triggers that report outside changes: which ones a catalog needs, and the SQL that adds and removes them. */
final class Triggers {
    private static final Pattern PLAIN_NAME = Pattern.compile("[A-Za-z0-9_]{1,48}");

    private final Catalog catalog;
    private final Dialect dialect;
    private final Location location;
    private final boolean hasTable;
    private final List<Trigger> needed;

    /** @param tables the followed tables whose changes it reports */
    private record Trigger(Fact table, String name, Operation operation, Set<String> tables) {}

    Triggers(Catalog catalog, Location location) {
        this.catalog = catalog;
        this.dialect = catalog.dialect;
        this.location = location;
        this.hasTable = ChangeTableChoice.existing(catalog).contains(location);
        this.needed = findNeeded();
    }

    boolean hasTable() {
        return hasTable;
    }

    /** Returns the quoted name of the change table. */
    String table() {
        return location.quoted(dialect);
    }

    /** PostgreSQL has one trigger for all operations, and fires it for cascades. MariaDB does neither. */
    private List<Trigger> findNeeded() {
        var operations = dialect.isMysql() ? List.of(Operation.values()) : List.of(Operation.INSERT);
        return catalog.all(Kind.TABLE)
                .filter(table -> dialect == Dialect.MARIADB || catalog.isFollowed(table))
                .sorted(Comparator.comparing(Fact::schema).thenComparing(Fact::name))
                .filter(table -> !table.name().equals(location.name()))
                .flatMap(table -> operations.stream()
                        .map(operation -> new Trigger(
                                table,
                                name(table, operation),
                                operation,
                                catalog.changedBy(table.name(), operation).stream()
                                        .filter(catalog::isFollowed)
                                        .collect(Collectors.toSet()))))
                .filter(trigger -> !trigger.tables().isEmpty())
                .toList();
    }

    private String name(Fact table, Operation operation) {
        if (!dialect.isMysql()) {
            return location.name();
        }
        var own = PLAIN_NAME.matcher(table.name()).matches()
                ? table.name()
                : DigestUtils.md5DigestAsHex(table.name().getBytes(StandardCharsets.UTF_8));
        return "concord_" + operation.name().toLowerCase(Locale.ROOT) + "_" + own;
    }

    private List<Trigger> missing() {
        var present = catalog.all(Kind.REPORTER)
                .filter(fact -> dialect.isMysql() || Location.writtenBy(fact).equals(location))
                .map(fact -> List.of(fact.schema(), fact.name(), nameOf(fact)))
                .collect(Collectors.toSet());
        return needed.stream()
                .filter(one -> !hasTable()
                        || !present.contains(
                                List.of(one.table().schema(), one.table().name(), one.name())))
                .toList();
    }

    private static String nameOf(Fact reporter) {
        return reporter.detail().split(" ", 2)[0];
    }

    /** Returns the followed tables of which some changes are not reported. */
    Set<String> unreported() {
        return missing().stream().flatMap(trigger -> trigger.tables().stream()).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the statements that add what is missing. */
    List<String> additions() {
        return creation(missing(), !hasTable());
    }

    /** Returns the statements for a database that has nothing yet. */
    List<String> creation() {
        return creation(needed, true);
    }

    private List<String> creation(List<Trigger> triggers, boolean withTable) {
        var statements = new ArrayList<String>();
        if (withTable) {
            statements.addAll(dialect.isMysql() ? List.of(mariadbTable()) : postgresqlTable());
        }
        for (var trigger : triggers) {
            statements.add(drop(trigger.table(), trigger.name()));
            statements.addAll(
                    dialect.isMysql()
                            ? List.of("create "
                                    + mariadb(trigger.name(), trigger.table().name(), trigger.operation()))
                            : postgresql(trigger));
        }
        return statements;
    }

    private String mariadbTable() {
        return "create table if not exists " + dialect.quoted(location.name())
                + " (id bigint auto_increment primary key,"
                + " table_name varchar(400) character set utf8mb4 not null, operation smallint not null) engine=InnoDB";
    }

    /** Returns the statement that makes its user the definer of a trigger on MariaDB. No write finds the table without the trigger. */
    String replacement(String trigger, String table, Operation operation) {
        return "create or replace " + mariadb(trigger, table, operation);
    }

    /** A script names no database, so that it suits each stage. */
    private String mariadb(String trigger, String table, Operation operation) {
        return "trigger %s after %s on %s for each row insert into %s (table_name, operation) values (%s, %d)"
                .formatted(
                        dialect.quoted(trigger),
                        operation.name().toLowerCase(Locale.ROOT),
                        dialect.quoted(table),
                        dialect.quoted(location.name()),
                        PLAIN_NAME.matcher(table).matches() ? "'" + table + "'" : dialect.literal(table),
                        ChangeTable.OPERATIONS.indexOf(operation));
    }

    /** Only instances of release 7ade5f2c let the table generate an id. */
    private List<String> postgresqlTable() {
        var user = catalog.all(Kind.HOME).map(Fact::name).findAny().orElse("");
        return List.of(
                "create table if not exists " + table() + " (id bigint generated by default as identity primary key,"
                        + " table_name text not null, operation smallint not null)",
                "grant select, insert, delete on " + table() + " to " + dialect.quoted(user),
                postgresqlFunction(table()));
    }

    /**
     * The function runs as its owner, so other writers need no privilege. It writes one row for each table and transaction, whose id
     * consists of their two numbers. A sequence would change {@code lastval()}, and a query would let serializable writers conflict.
     *
     * @param name of both the function and the change table, quoted
     */
    private static String postgresqlFunction(String name) {
        var body = "begin insert into " + name + " (id, table_name, operation)"
                + " values (((txid_current() & 2147483647) << 32) | tg_relid::bigint, tg_table_name, 0)"
                + " on conflict do nothing; return null; end";
        return "create or replace function " + name + "() returns trigger language plpgsql security definer"
                + " set search_path = pg_catalog, pg_temp as '" + body.replace("'", "''") + "'";
    }

    /** Returns the statements that update what an earlier release has installed. They lock no table. */
    List<String> migration() {
        return catalog.all(Kind.OUTDATED_FUNCTION)
                .map(function -> postgresqlFunction(dialect.quoted(function.schema(), function.name())))
                .sorted()
                .toList();
    }

    private List<String> postgresql(Trigger trigger) {
        var target = dialect.quoted(trigger.table().schema(), trigger.table().name());
        return List.of(
                "create trigger " + location.name() + " after insert or update or delete or truncate on " + target
                        + " for each statement execute function " + table() + "()",
                "alter table " + target + " enable always trigger " + location.name());
    }

    private String drop(Fact table, String trigger) {
        return "drop trigger if exists " + dialect.quoted(trigger)
                + (dialect.isMysql() ? "" : " on " + dialect.quoted(table.schema(), table.name()));
    }

    /** Returns the statements that remove everything, also the triggers of tables that are no longer listed. */
    List<String> removal() {
        if (!dialect.isMysql()) {
            return List.of("drop function if exists " + table() + "() cascade", "drop table if exists " + table());
        }
        var triggers = Stream.concat(
                needed.stream().map(trigger -> drop(trigger.table(), trigger.name())),
                catalog.all(Kind.REPORTER).map(fact -> drop(fact, nameOf(fact))));
        return Stream.concat(
                        triggers.distinct().sorted(),
                        Stream.of("drop table if exists " + dialect.quoted(location.name())))
                .toList();
    }

    static String script(List<String> statements) {
        return statements.stream().map(statement -> "\n" + statement + ";").collect(Collectors.joining());
    }

    void migrate(Connection connection) throws SQLException {
        for (var sql : migration()) {
            run(connection, List.of(sql));
        }
    }

    /** Adds what is missing. It locks one table at a time, so that it cannot deadlock a writer. */
    void install(Connection connection) throws SQLException {
        if (!hasTable()) {
            run(connection, creation(List.of(), true));
        }
        for (var trigger : missing()) {
            run(connection, creation(List.of(trigger), false));
        }
    }

    /** Writers queue behind a statement that waits for its lock, so it gives up soon. */
    void run(Connection connection, List<String> statements) throws SQLException {
        if (dialect.isMysql()) {
            try (var statement = connection.createStatement()) {
                for (var sql : statements) {
                    statement.execute("set statement lock_wait_timeout = 1 for " + sql);
                }
            }
        } else {
            new Transaction(connection, dialect).run("set local lock_timeout = '1s'; " + String.join("; ", statements));
        }
    }
}
