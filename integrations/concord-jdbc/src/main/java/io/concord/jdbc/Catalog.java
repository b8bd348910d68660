package io.concord.jdbc;

import io.concord.cache.internal.sql.Lexer;
import io.concord.cache.internal.sql.Operation;
import io.concord.cache.internal.sql.Words;
import io.concord.cache.internal.sql.Words.Name;
import io.concord.cache.internal.sql.Words.Trait;
import io.concord.jdbc.Fact.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tables, views and functions of a database at one time. It tells which followed tables a statement can read or change. A name counts
 * in every schema, because the search path of a connection is not known. Thread-safe.
 */
final class Catalog {
    private static final int EFFECTS_MAX = 5_000;
    private static final int REMEMBERED_LENGTH_MAX = 10_000;

    /** Built-in functions whose result changes without a write, or that read tables whose names are in strings. */
    private static final Pattern UNSTEADY =
            Pattern.compile("now|sysdate|timeofday|cur(date|time)|(current|utc)_(date|time|timestamp)|localtime(stamp)?"
                    + "|(clock|statement|transaction|unix)_timestamp|rand(om)?|(gen_)?(random_)?uuid|nextval|currval"
                    + "|.*_to_xml|ts_stat|csvread");

    final Dialect dialect;
    final Set<Fact> facts;
    private final Lexer lexer;
    private final Map<Kind, Map<String, List<String>>> details = new EnumMap<>(Kind.class);
    private final Set<String> schemas = new HashSet<>();
    private final Set<String> otherSchemas = new HashSet<>();

    /** Each table with partitions or children, and each of those, has all members of its tree here. */
    private final Map<String, Set<String>> families = new HashMap<>();

    private final Set<String> listed;
    private final Set<Name> listedWithSchemas;
    private final Map<String, Effect> effects = new ConcurrentHashMap<>();

    Catalog(Dialect dialect, Set<Fact> facts, Collection<String> listed) {
        this.dialect = dialect;
        this.lexer = dialect.lexer(facts.stream().noneMatch(fact -> fact.kind() == Kind.NO_BACKSLASH_ESCAPES));
        this.listed = listed.stream().map(lexer::simpleName).collect(Collectors.toSet());
        this.listedWithSchemas = listed.stream()
                .map(one -> new Name(
                        lexer.simpleName(one.substring(0, Math.max(0, one.lastIndexOf('.')))), lexer.simpleName(one)))
                .collect(Collectors.toSet());
        facts.forEach(this::add);
        // The version of another table says nothing about results.
        this.facts = facts.stream()
                .map(fact -> (fact.kind() == Kind.TABLE || fact.kind() == Kind.UNSEEN_TABLE) && !isFollowed(name(fact))
                        ? new Fact(fact.kind(), fact.schema(), fact.name(), "")
                        : fact)
                .collect(Collectors.toUnmodifiableSet());
    }

    String name(Fact fact) {
        return lexer.name(fact.name());
    }

    private void add(Fact fact) {
        details.computeIfAbsent(fact.kind(), first -> new HashMap<>())
                .computeIfAbsent(name(fact), first -> new ArrayList<>())
                .add(fact.detail());
        if (!fact.schema().isEmpty()) {
            (fact.kind() == Kind.OTHER_SCHEMA ? otherSchemas : schemas).add(lexer.name(fact.schema()));
        }
        if (fact.kind() == Kind.PARENT) {
            var joined = new TreeSet<>(family(name(fact)));
            joined.addAll(family(lexer.name(fact.detail())));
            joined.forEach(member -> families.put(member, joined));
        }
    }

    private List<String> details(Kind kind, String name) {
        return details.getOrDefault(kind, Map.of()).getOrDefault(name, List.of());
    }

    private boolean is(Kind kind, String name) {
        return !details(kind, name).isEmpty();
    }

    private Set<String> family(String table) {
        return families.getOrDefault(table, Set.of(table));
    }

    /** Returns the name under which all instances know the changes of a table. */
    String root(String table) {
        return family(table).stream()
                .filter(member -> !is(Kind.PARENT, member))
                .findFirst()
                .orElse(table);
    }

    boolean isFollowed(String table) {
        return !Collections.disjoint(listed, family(table));
    }

    /** Returns whether the list names this very table, or a member of its tree of partitions. */
    boolean isFollowed(Fact table) {
        return listedWithSchemas.stream()
                .filter(one -> one.qualifier().isEmpty() || one.qualifier().equals(lexer.name(table.schema())))
                .anyMatch(one -> family(name(table)).contains(one.text()));
    }

    Stream<Fact> all(Kind kind) {
        return facts.stream().filter(fact -> fact.kind() == kind);
    }

    boolean coversAll(Set<String> schemaNames) {
        return schemas.containsAll(schemaNames);
    }

    /** Returns the listed names that are no table. */
    List<String> unknownTables() {
        return listed.stream().filter(name -> !is(Kind.TABLE, name)).sorted().toList();
    }

    Effect effectOf(String sql) {
        var effect = effects.get(sql);
        if (effect == null) {
            effect = new Search(true).effectOf(new Words(sql, lexer));
            if (effects.size() >= EFFECTS_MAX) {
                effects.clear();
            }
            if (sql.length() <= REMEMBERED_LENGTH_MAX) {
                effects.put(sql, effect);
            }
        }
        return effect;
    }

    /** Returns the tables that a trigger's report stands for, also those that only other instances follow. Other triggers report for themselves. */
    Set<String> changedBy(String table, Operation operation) {
        var search = new Search(false);
        search.write(lexer.name(table), operation);
        return search.writes;
    }

    /** One walk from the words of a statement through views, partitions and cascades. */
    private final class Search {
        private final boolean isOfStatement;
        private final Set<String> reads = new HashSet<>();
        private final Set<String> writes = new HashSet<>();
        private final Set<String> unlistedWrites = new HashSet<>();
        private final Set<String> unlisted = new TreeSet<>();
        private final Set<String> read = new HashSet<>();
        private final Map<String, Operation> written = new HashMap<>();
        private String obstacle = "";
        private String unseenWrite = "";

        Search(boolean isOfStatement) {
            this.isOfStatement = isOfStatement;
        }

        Effect effectOf(Words words) {
            read(words);
            words.targets.forEach(this::write);
            if (!unlisted.isEmpty()) {
                var names = String.join(",", unlisted);
                doubt("it reads " + names + ". If that rarely changes, add it: concord.database.tables="
                        + String.join(",", new TreeSet<>(listed)) + "," + names);
            }
            if (words.traits.contains(Trait.READS_UNSEEN)) {
                obstacle = "it runs a procedure, or another statement whose tables are not seen";
            } else if (!words.targets.isEmpty()) {
                obstacle = "it writes to the database";
            }
            if (words.traits.contains(Trait.WRITES_UNSEEN)) {
                unseenWrite = "a procedure, or another statement whose tables are not seen";
            }
            if (!unseenWrite.isEmpty()) {
                writes.clear();
                writes.add(Effect.EVERY_TABLE);
            }
            if (words.traits.contains(Trait.CHANGES_CATALOG)) {
                writes.add(Effect.CATALOG);
            }
            return new Effect(
                    Set.copyOf(reads), obstacle, Set.copyOf(writes), Set.copyOf(unlistedWrites), unseenWrite, words);
        }

        private void doubt(String reason) {
            obstacle = obstacle.isEmpty() ? reason : obstacle;
        }

        private boolean isOfOtherSchema(Name name) {
            return otherSchemas.contains(name.qualifier()) && !schemas.contains(name.qualifier());
        }

        /** Any other qualifier is a table or an alias, so the name is a column. */
        private boolean isOfOwnSchema(Name name) {
            return name.qualifier().isEmpty() || schemas.contains(name.qualifier());
        }

        private void read(Words words) {
            for (var table : words.tables) {
                if (isOfOtherSchema(table)
                        || (dialect == Dialect.POSTGRESQL && table.text().startsWith("pg_"))) {
                    doubt("it reads " + table.text() + ", which is a system table or in another database");
                } else if (isOfOwnSchema(table)) {
                    read(table.text());
                }
            }
            for (var function : words.functions) {
                var name = function.text();
                boolean mayWrite = is(Kind.WRITING_FUNCTION, name)
                        || (dialect.isMysql() && isOfOtherSchema(function) && !words.tables.contains(function));
                if (mayWrite) {
                    unseenWrite = "a call of the function " + name + ", unless it is declared STABLE or READS SQL DATA";
                }
                if (mayWrite || is(Kind.READING_FUNCTION, name)) {
                    doubt("it calls the function " + name + ", whose tables are not seen. Use a view instead");
                } else if (UNSTEADY.matcher(name).matches()) {
                    doubt("it calls " + name
                            + ", whose result changes without a write. Pass that as an argument of the method");
                }
            }
        }

        private void read(String name) {
            if (!read.add(name)) {
                return;
            }
            details(Kind.POLICY, name).forEach(condition -> read(new Words("select " + condition, lexer)));
            for (var query : details(Kind.VIEW, name)) {
                if (query.isEmpty()) {
                    doubt("the definition of the view " + name + " is hidden. Grant the privilege SHOW VIEW");
                }
                read(new Words(query, lexer));
            }
            if (family(name).stream().anyMatch(member -> is(Kind.UNSEEN_TABLE, member))) {
                doubt("it reads " + name + ", whose changes cannot be seen");
            } else if (is(Kind.TABLE, name)) {
                (isFollowed(name) ? reads : unlisted).add(root(name));
            } else if (isFollowed(name) && !is(Kind.VIEW, name)) {
                // An outside migration may have created this table since the catalog was read.
                reads.add(name);
            }
        }

        private void write(Name target, Operation operation) {
            if (isOfOwnSchema(target)) {
                write(target.text(), operation);
            } else if (dialect.isMysql() && isOfOtherSchema(target)) {
                unseenWrite = "a write to the other database " + target.qualifier();
            }
        }

        void write(String name, Operation operation) {
            var known = written.get(name);
            if (known != null && known.includes(operation)) {
                return;
            }
            written.put(name, operation);
            if (isOfStatement
                    && (is(Kind.TRIGGER, name) || details(Kind.VIEW, name).contains(""))) {
                unseenWrite = "a write to " + name + ", because it has a trigger or a hidden definition";
            }
            if (!isOfStatement || isFollowed(name)) {
                writes.add(root(name));
            } else if (is(Kind.TABLE, name)) {
                unlistedWrites.add(name);
            }
            if (!is(Kind.PARENT, name) && families.containsKey(name)) {
                family(name).forEach(member -> write(member, operation));
            }
            details(Kind.PARENT, name).forEach(parent -> write(lexer.name(parent), operation));
            details(Kind.VIEW, name)
                    .forEach(query -> new Words(query, lexer).tables.forEach(table -> write(table, operation)));
            if (operation.includes(Operation.UPDATE)) {
                details(Kind.ON_UPDATE, name).forEach(child -> write(lexer.name(child), operation));
            }
            if (operation.includes(Operation.DELETE)) {
                details(Kind.ON_DELETE, name).forEach(child -> write(lexer.name(child), operation));
            }
        }
    }
}
