package io.concord.jdbc;

import io.concord.jdbc.Fact.Kind;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.util.DigestUtils;

/** Chooses the change table of this service. On PostgreSQL, each schema can have one. For one thread. */
final class ChangeTableChoice {
    private static final System.Logger LOG = System.getLogger(ChangeTableChoice.class.getName());
    private static final String DEFAULT_NAME = "concord_changes";
    private static final String PUBLIC = "public";
    private static final String INSUFFICIENT_PRIVILEGE = "42501";

    private final Database database;
    private final List<String> listed;
    private final boolean wantsTriggers;
    private @Nullable Location chosen;
    private boolean needsCluster;

    /** The place of a change table. On PostgreSQL, its function and its triggers have the same name as the table. */
    record Location(String schema, String name) {
        /** Returns the change table that a trigger of PostgreSQL writes. */
        static Location writtenBy(Fact reporter) {
            var parts = reporter.detail().split(" ", 3);
            return new Location(parts[2], parts[0]);
        }

        String quoted(Dialect dialect) {
            return dialect.quoted(schema, name);
        }

        boolean hasDefaultName() {
            return name.equals(DEFAULT_NAME);
        }
    }

    ChangeTableChoice(Database database, List<String> listed, boolean wantsTriggers) {
        this.database = database;
        this.listed = listed;
        this.wantsTriggers = wantsTriggers;
    }

    static Set<Location> existing(Catalog catalog) {
        return catalog.all(Kind.TABLE)
                .filter(table -> table.name().startsWith(DEFAULT_NAME))
                .map(table -> new Location(table.schema(), table.name()))
                .collect(Collectors.toSet());
    }

    /** Returns whether the last choice has failed because the cluster was unavailable. */
    boolean needsCluster() {
        return needsCluster;
    }

    /** Returns the table that this service uses, or would create. A chosen table stays chosen while it exists. */
    Location choose(Connection connection, Catalog catalog) throws SQLException {
        needsCluster = false;
        var home = catalog.all(Kind.HOME).map(Fact::schema).findAny().orElse("");
        if (catalog.dialect != Dialect.POSTGRESQL) {
            return new Location(home, DEFAULT_NAME);
        }
        var existing = existing(catalog);
        if (chosen == null || !existing.contains(chosen)) {
            chosen = choose(connection, catalog, existing, schemaOfService(catalog, home));
        }
        return chosen;
    }

    private Location choose(Connection connection, Catalog catalog, Set<Location> existing, String schema)
            throws SQLException {
        var withDefaultName = new Location(schema, DEFAULT_NAME);
        var withOwnName = new Location(schema, DEFAULT_NAME + "_" + suffixOf(schema));
        for (var table : List.of(withDefaultName, withOwnName)) {
            if (existing.contains(table)) {
                return table;
            }
        }
        var reporting = catalog.all(Kind.REPORTER)
                .filter(catalog::isFollowed)
                .map(Location::writtenBy)
                .filter(existing::contains)
                .distinct()
                .sorted(Comparator.comparing(Location::schema))
                .toList();
        for (var table : reporting) {
            if ((wantsTriggers || table.hasDefaultName()) && isOfThisService(connection, catalog, table)) {
                return table;
            }
        }
        if (chosen == null && !reporting.isEmpty()) {
            LOG.log(
                    wantsTriggers ? Level.INFO : Level.WARNING,
                    "The change table " + reporting.get(0).quoted(catalog.dialect)
                            + " counts as that of another service."
                            + " This service sees outside changes only with its own triggers; see concord.database.initialize-schema");
        }
        // Release 7ade5f2c takes any table with the default name for its own, so a database must not get a second one.
        return schema.equals(PUBLIC) && existing.stream().noneMatch(Location::hasDefaultName)
                ? withDefaultName
                : withOwnName;
    }

    /** Services that qualify their tables often share the default search path. */
    private String schemaOfService(Catalog catalog, String home) {
        int dot = listed.isEmpty() ? -1 : listed.get(0).lastIndexOf('.');
        if (dot < 0 || !(home.isEmpty() || home.equals(PUBLIC))) {
            return home;
        }
        var lexer = catalog.dialect.lexer(false);
        var qualifier = lexer.simpleName(listed.get(0).substring(0, dot));
        return catalog.all(Kind.TABLE)
                .map(Fact::schema)
                .filter(schema -> lexer.name(schema).equals(qualifier))
                .max(Comparator.naturalOrder())
                .orElse(qualifier);
    }

    /** The whole name must need no quotes, and fit into 63 bytes. */
    private static String suffixOf(String schema) {
        return schema.matches("[a-z0-9_]{1,47}")
                ? schema
                : DigestUtils.md5DigestAsHex(schema.getBytes(StandardCharsets.UTF_8));
    }

    /** A script of release 7ade5f2c may have created the table in any schema, and leaves it without an owner. */
    private boolean isOfThisService(Connection connection, Catalog catalog, Location table) throws SQLException {
        var changes = database.changes();
        needsCluster = !changes.isCurrent();
        if (needsCluster) {
            throw new IllegalStateException(
                    "the owner of a change table cannot be checked while the cluster is unavailable");
        }
        try {
            return new ChangeTable(catalog, table.quoted(catalog.dialect), changes)
                    .owner(connection)
                    .map(changes.identity()::equals)
                    .orElse(table.hasDefaultName());
        } catch (SQLException e) {
            if (INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())) {
                return false;
            }
            throw e;
        }
    }
}
