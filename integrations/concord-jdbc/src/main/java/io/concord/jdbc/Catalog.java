package io.concord.jdbc;

import io.concord.cache.adapter.sql.Lexer;
import io.concord.cache.adapter.sql.Operation;
import io.concord.cache.adapter.sql.Words;
import io.concord.cache.adapter.sql.Words.Name;
import io.concord.jdbc.Fact.Kind;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tables, views and routines of a database at one time. It tells which followed tables a statement can read or change. A name
 * without a schema counts in every schema, because connections can have different search paths. Thread-safe.
 */
final class Catalog {
    private static final int EFFECTS_MAX = 5_000;
    private static final int REMEMBERED_LENGTH_MAX = 10_000;
    private static final Set<Kind> WITH_VERSION = EnumSet.of(Kind.TABLE, Kind.UNSEEN_TABLE, Kind.COLUMNS);

    final Dialect dialect;
    final Set<Fact> facts;
    final Relations relations;

    /** The ids of the listed tables, sorted. */
    final List<String> listed;

    /** The search path of the connection that has read the catalog. The definitions of views omit its schemas. */
    final List<String> usualPath;

    private final Lexer lexer;
    private final Map<Kind, List<Fact>> byKind;
    private final Map<String, List<Fact>> routines = new HashMap<>();
    private final Set<String> schemas = new HashSet<>();
    private final Set<String> otherSchemas = new HashSet<>();
    private final Map<String, Words> definitions = new ConcurrentHashMap<>();
    private final Map<String, Words> bodies = new ConcurrentHashMap<>();
    private final Map<String, Effect> effects = new ConcurrentHashMap<>();

    Catalog(Dialect dialect, Set<Fact> facts, Collection<String> listed) {
        this.dialect = dialect;
        this.lexer = dialect.lexer(facts.stream().noneMatch(fact -> fact.kind() == Kind.NO_BACKSLASH_ESCAPES));
        var names = listed.stream().map(lexer::qualifiedName).distinct().toList();
        this.listed = names.stream().map(Relations::id).sorted().toList();
        this.relations = new Relations(facts, names, lexer);
        facts.forEach(this::add);
        // The version of another table says nothing about results.
        this.facts = facts.stream()
                .map(fact -> WITH_VERSION.contains(fact.kind()) && !isFollowed(fact)
                        ? new Fact(fact.kind(), fact.schema(), fact.name(), "")
                        : fact)
                .collect(Collectors.toSet());
        this.byKind = this.facts.stream().collect(Collectors.groupingBy(Fact::kind));
        this.usualPath = all(Kind.SEARCH_PATH)
                .sorted(Comparator.comparingInt(fact -> Integer.parseInt(fact.name())))
                .map(fact -> lexer.name(fact.schema()))
                .toList();
    }

    String name(Fact fact) {
        return lexer.name(fact.name());
    }

    private String id(Fact fact) {
        return Relations.id(relations.nameOf(fact));
    }

    private void add(Fact fact) {
        switch (fact.kind()) {
            case WRITING_FUNCTION, READING_FUNCTION, IMMUTABLE_FUNCTION ->
                List.of(name(fact), id(fact))
                        .forEach(id -> routines.computeIfAbsent(id, first -> new ArrayList<>())
                                .add(fact));
            case OTHER_SCHEMA -> otherSchemas.add(lexer.name(fact.schema()));
            case SEARCH_PATH -> {}
            default -> schemas.add(lexer.name(fact.schema()));
        }
    }

    /** Returns the name under which all instances know the changes of a table. */
    String root(String id) {
        var tables = relations.withId(id);
        return tables.isEmpty()
                        || tables.stream().anyMatch(table -> table.root.text().equals(id))
                ? id
                : tables.iterator().next().root.text();
    }

    /** Returns whether any table with this id is followed. */
    boolean isFollowed(String id) {
        return relations.isFollowed(id);
    }

    /** Returns whether the list names this very table, or a member of its tree of partitions. */
    boolean isFollowed(Fact table) {
        return isFollowed(id(table));
    }

    /** Returns the ids that {@link Effect#unlistedWrites} can have for the tables of a list. */
    Set<String> idsOf(Collection<String> tables) {
        return tables.stream()
                .flatMap(table -> relations.withId(Relations.id(lexer.qualifiedName(table))).stream())
                .flatMap(relation -> Stream.of(relation.root.text(), Relations.id(relation.root)))
                .collect(Collectors.toSet());
    }

    Stream<Fact> all(Kind kind) {
        return byKind.getOrDefault(kind, List.of()).stream();
    }

    boolean coversAll(Set<String> schemaNames) {
        return schemas.containsAll(schemaNames);
    }

    /** Returns false also if the qualifier is a table or an alias, so that the name is a column. */
    boolean isOfOwnSchema(Name name) {
        return name.qualifier().isEmpty() || schemas.contains(name.qualifier());
    }

    boolean isOfOtherSchema(Name name) {
        return otherSchemas.contains(name.qualifier()) && !isOfOwnSchema(name);
    }

    /** Returns the listed names that are no table. */
    List<String> unknownTables() {
        return listed.stream()
                .filter(id -> relations.withId(id).stream().noneMatch(relation -> relation.isTable))
                .toList();
    }

    /** Returns the facts of all functions and procedures that a name can mean. */
    List<Fact> routines(Name name) {
        return routines.getOrDefault(Relations.id(name), routines.getOrDefault(name.text(), List.of()));
    }

    /** Returns the words of a view or policy. They are read once, at their first use. */
    Words wordsOf(String query) {
        return definitions.computeIfAbsent(query, first -> new Words(query, lexer));
    }

    /** MariaDB shows a body with doubled quotes and single backslashes, however its author has escaped them. */
    Words wordsOfBody(String body) {
        return bodies.computeIfAbsent(body, first -> Words.ofBody(body, lexer.without(Lexer.Rule.BACKSLASHES)));
    }

    Effect effectOf(String sql) {
        var effect = effects.get(sql);
        if (effect == null) {
            effect = search(new Words(sql, lexer));
            if (effects.size() >= EFFECTS_MAX) {
                effects.clear();
            }
            if (sql.length() <= REMEMBERED_LENGTH_MAX) {
                effects.put(sql, effect);
            }
        }
        return effect;
    }

    private Effect search(Words words) {
        var search = new Search(this, List.of());
        var effect = search.effectOf(words);
        return effect.obstacle().isEmpty() || !search.canUseSearchPath()
                ? effect
                : effect.dependingOnSearchPath(obstacleWith(usualPath, words));
    }

    private String obstacleWith(List<String> path, Words words) {
        return new Search(this, path).effectOf(words).obstacle();
    }

    /** Returns the obstacle that the search path of a connection adds; empty if there is none. It asks the connection only if that matters. */
    String obstacleOn(Connection connection, Effect effect) throws SQLException {
        if (!effect.needsSearchPath() || !effect.obstacle().isEmpty()) {
            return "";
        }
        var path = new ArrayList<String>();
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(
                        dialect == Dialect.POSTGRESQL ? "select unnest(current_schemas(false))" : "select schema()")) {
            while (rows.next()) {
                path.add(lexer.name(rows.getString(1)));
            }
        }
        return path.equals(usualPath) ? "" : obstacleWith(path, effect.words());
    }

    /** Returns the tables that a trigger's report stands for, even if only other instances follow them. Other triggers report for themselves. */
    Set<String> changedBy(String table, Operation operation) {
        var tables = relations.withId(lexer.name(table));
        return tables.isEmpty()
                ? Set.of(lexer.name(table))
                : Relations.withCascades(tables, operation).stream()
                        .map(relation -> relation.root.text())
                        .collect(Collectors.toSet());
    }
}
