package io.concord.jdbc;

import io.concord.cache.adapter.sql.Operation;
import io.concord.cache.adapter.sql.Words;
import io.concord.cache.adapter.sql.Words.Name;
import io.concord.cache.adapter.sql.Words.Trait;
import io.concord.jdbc.Fact.Kind;
import io.concord.jdbc.Relations.Relation;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** One walk from the words of a statement through views, routines, triggers and cascades. */
final class Search {
    /** Built-in functions whose result changes without a write, or that read tables whose names are in strings. */
    private static final Pattern UNSTEADY =
            Pattern.compile("now|sysdate|timeofday|cur(date|time)|(current|utc)_(date|time|timestamp)|localtime(stamp)?"
                    + "|(clock|statement|transaction|unix)_timestamp|rand(om(_normal|_bytes)?)?|(gen_)?(random_)?uuid(_short|_?v[47])?"
                    + "|sys_guid|(next|curr|last|set)val|last_insert_id|txid_current|pg_current_xact_id"
                    + "|.*_to_xml|ts_stat|csvread");

    private static final Pattern LOCKING = Pattern.compile("pg_(try_)?advisory_.*|(get|release)_lock");
    private static final String LOCKS = "it takes a lock, which a hit would not take";
    private static final String UNKNOWN_STATEMENT = "a procedure, or another statement whose tables are not seen";
    private static final Map<Operation, Kind> TRIGGERS = Map.of(
            Operation.INSERT,
            Kind.TRIGGER,
            Operation.UPDATE,
            Kind.UPDATE_TRIGGER,
            Operation.DELETE,
            Kind.DELETE_TRIGGER);

    private final Catalog catalog;
    private final List<String> sessionPath;
    private final List<String> viewPath;

    /** The steps wait in a queue, because a long chain of triggers would overflow the stack. */
    private final Queue<Runnable> steps = new ArrayDeque<>();

    private final Set<List<?>> visited = new HashSet<>();
    private final Set<String> names = new HashSet<>();
    private final Set<String> reads = new HashSet<>();
    private final Set<String> unlistedReads = new TreeSet<>();
    private final Set<String> writes = new HashSet<>();

    /** The id of each written name. A name that is written in several schemas is its own id. */
    private final Map<String, String> unlistedWrites = new HashMap<>();

    private String obstacle = "";
    private String unseenWrite = "";
    private boolean mayWrite;
    private boolean isAmbiguous;
    private boolean maySetPath;

    /** @param path the search path for reads; empty if a name counts in every schema */
    Search(Catalog catalog, List<String> path) {
        this.catalog = catalog;
        this.sessionPath = path;
        this.viewPath = path.isEmpty() ? path : catalog.usualPath;
    }

    Effect effectOf(Words words) {
        noteUnseen(words, UNKNOWN_STATEMENT, true);
        run(words, sessionPath);
        while (!steps.isEmpty()) {
            steps.remove().run();
        }
        if (!unlistedReads.isEmpty()) {
            var tables = String.join(",", unlistedReads);
            doubt("it reads " + tables + ". If that rarely changes, add it: concord.database.tables="
                    + String.join(",", catalog.listed) + "," + tables);
        }
        if (!unseenWrite.isEmpty()) {
            writes.clear();
            writes.add(Effect.EVERY_TABLE);
        }
        if (words.traits.contains(Trait.CHANGES_CATALOG)) {
            writes.add(Effect.CATALOG);
        }
        return new Effect(
                Set.copyOf(reads),
                obstacle,
                Set.copyOf(writes),
                Set.copyOf(unlistedWrites.values()),
                unseenWrite,
                Set.copyOf(names),
                mayWrite,
                false,
                words);
    }

    /** Returns whether the walk has read a name of several schemas, and the search path of the connection chooses among them. */
    boolean canUseSearchPath() {
        return isAmbiguous && !maySetPath;
    }

    private void once(List<?> key, Runnable step) {
        if (visited.add(key)) {
            steps.add(step);
        }
    }

    private void doubt(String reason) {
        obstacle = obstacle.isEmpty() ? reason : obstacle;
    }

    private void unseen(String cause, boolean canWrite) {
        doubt("it runs " + cause);
        unseenWrite = canWrite ? cause : unseenWrite;
    }

    private void noteUnseen(Words words, String cause, boolean canWrite) {
        if (words.traits.contains(Trait.READS_UNSEEN)) {
            unseen(cause, canWrite && words.traits.contains(Trait.WRITES_UNSEEN));
        }
    }

    private void run(Words words, List<String> path) {
        if (!words.targets.isEmpty()) {
            mayWrite = true;
            doubt("it writes to the database");
        }
        if (words.traits.contains(Trait.LOCKS)) {
            doubt(LOCKS);
        }
        if (words.traits.contains(Trait.RELATIVE_TIME) && catalog.dialect == Dialect.POSTGRESQL) {
            doubt(
                    "it reads the clock with 'now', 'today', age() or a similar form. Pass that as an argument of the method");
        }
        read(words, path);
        words.targets.forEach(this::write);
        for (var procedure : words.procedures) {
            if (catalog.routines(procedure).isEmpty() || isOfOtherDatabase(procedure)) {
                unseen(UNKNOWN_STATEMENT, true);
            }
            call(procedure);
        }
        for (var function : words.functions) {
            if (isOfOtherDatabase(function)) {
                unseen("the routine " + Relations.id(function) + " of another database or a package", true);
            }
            call(function);
        }
    }

    private boolean isOfOtherDatabase(Name routine) {
        return catalog.dialect.isMysql()
                && !catalog.isOfOwnSchema(routine)
                && !routine.qualifier().matches("\\d+");
    }

    private void call(Name name) {
        once(List.of(name), () -> {
            catalog.routines(name).forEach(this::call);
            if (UNSTEADY.matcher(name.text()).matches()) {
                doubt("it calls " + name.text()
                        + ", whose result changes without a write. Pass that as an argument of the method");
            } else if (LOCKING.matcher(name.text()).matches()) {
                doubt(LOCKS);
            }
        });
    }

    private void call(Fact routine) {
        if (routine.kind() == Kind.IMMUTABLE_FUNCTION) {
            read(catalog.wordsOfBody(routine.detail()), sessionPath);
        } else {
            // MariaDB does not enforce the declaration, so it is trusted only within a query.
            boolean canWrite =
                    routine.kind() == Kind.WRITING_FUNCTION || (mayWrite && catalog.dialect == Dialect.MARIADB);
            mayWrite |= canWrite;
            runBody(routine.detail(), "the routine " + catalog.name(routine), canWrite);
        }
    }

    private void runBody(String body, String owner, boolean canWrite) {
        once(List.of(body, canWrite), () -> {
            if (body.isEmpty()) {
                unseen(owner + ", whose body cannot be read", canWrite);
            }
            var words = catalog.wordsOfBody(body);
            noteUnseen(
                    words, owner + ", which has dynamic SQL or another statement whose tables are not seen", canWrite);
            run(words, sessionPath);
        });
    }

    /** A table that its schema lacks may be newer than the catalog, so it counts like the other tables of that name. */
    private Set<Relation> resolve(Name name, List<String> path) {
        for (var schema : name.qualifier().isEmpty() ? path : List.of(name.qualifier())) {
            var found = catalog.relations.withId(Relations.id(new Name(schema, name.text())));
            if (found.stream().anyMatch(Relation::exists)) {
                return found;
            }
        }
        return catalog.relations.withId(name.text());
    }

    private void read(Words words, List<String> path) {
        maySetPath |= words.traits.contains(Trait.SETS);
        for (var table : words.tables) {
            names.add(table.text());
            if (catalog.isOfOtherSchema(table)
                    || (catalog.dialect == Dialect.POSTGRESQL && table.text().startsWith("pg_"))) {
                doubt("it reads " + table.text() + ", which is a system table or in another database");
            } else if (catalog.isOfOwnSchema(table)) {
                once(List.of(table, path), () -> {
                    var found = resolve(table, path);
                    isAmbiguous |= found.size() > 1;
                    found.forEach(this::read);
                });
            }
        }
    }

    private void read(Relation relation) {
        var name = relation.root.text();
        relation.code(Kind.POLICY).forEach(condition -> run(catalog.wordsOf("select " + condition), viewPath));
        for (var query : relation.code(Kind.VIEW)) {
            if (query.isEmpty()) {
                doubt("the definition of the view " + name + " is hidden. Grant the privilege SHOW VIEW");
            }

            run(catalog.wordsOf(query), viewPath);
        }
        if (relation.isUnseen) {
            doubt("it reads " + name + ", whose changes cannot be seen");
        } else if (relation.isFollowed && (relation.isTable || !relation.exists())) {
            reads.add(name);
        } else if (relation.isTable) {
            unlistedReads.add(catalog.isFollowed(name) ? Relations.id(relation.root) : name);
        }
    }

    private void write(Name target, Operation operation) {
        if (catalog.isOfOwnSchema(target)) {
            once(
                    List.of(target, operation),
                    () -> Relations.withCascades(resolve(target, List.of()), operation)
                            .forEach(relation -> write(relation, operation)));
        } else if (catalog.dialect.isMysql() && catalog.isOfOtherSchema(target)) {
            unseenWrite = "a write to the other database " + target.qualifier();
        }
    }

    private void write(Relation relation, Operation operation) {
        var name = relation.root.text();
        if (relation.isFollowed) {
            writes.add(name);
        } else if (relation.isTable) {
            unlistedWrites.merge(name, Relations.id(relation.root), (one, other) -> one.equals(other) ? one : name);
        }
        TRIGGERS.forEach((firing, kind) -> {
            if (operation.includes(firing)) {
                relation.code(kind).forEach(body -> runBody(body, "a trigger of " + name, true));
            }
        });
        for (var query : relation.code(Kind.VIEW)) {
            if (query.isEmpty()) {
                unseenWrite = "a write to the view " + name + ", whose definition is hidden";
            }
            catalog.wordsOf(query).tables.forEach(table -> write(table, operation));
        }
    }
}
