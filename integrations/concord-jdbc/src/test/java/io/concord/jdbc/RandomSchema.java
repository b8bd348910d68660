package io.concord.jdbc;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates tables with cascades, views, routines and triggers, and the statements that read and change them. */
final class RandomSchema {
    private static final int TABLES = 7;
    private static final int VIEWS = 4;
    private static final int ROUTINES = 3;

    /** Tables begin with t, views with v, reading functions with f, writing functions with w, and procedures with p. */
    private static final Pattern NAME = Pattern.compile("(?<!it's |'from )\\b(billing[.])?[tvfwp]\\d\\b|visit");

    private final Random random;
    private final Dialect dialect;
    private final int[] parents = new int[TABLES];

    /** The names that a read of a view or function reads, too. */
    private final Map<String, List<String>> reads = new HashMap<>();

    /** The names that a write to a table or a call of a routine can change, too. */
    private final Map<String, List<String>> changes = new HashMap<>();

    private int lastId;

    RandomSchema(Random random, Dialect dialect) {
        this.random = random;
        this.dialect = dialect;
    }

    /** The first table is a parent of others, and is not followed. */
    String followed() {
        return IntStream.range(1, TABLES)
                .mapToObj(table -> home() + "t" + table)
                .collect(Collectors.joining(","));
    }

    private String home() {
        return dialect.isMysql() ? "shop." : "public.";
    }

    /** On PostgreSQL, the schema {@code billing} has tables with the names of followed ones. */
    private List<String> unrelated() {
        return dialect.isMysql() ? List.of("visit") : List.of("visit", "billing.t1", "billing.t2");
    }

    List<String> tables() {
        return Stream.of(
                        IntStream.range(0, TABLES)
                                .mapToObj(table -> "t" + table)
                                .toList(),
                        unrelated(),
                        List.of("audit"))
                .flatMap(List::stream)
                .toList();
    }

    List<String> creation() {
        var statements = new ArrayList<String>();
        for (int table = 0; table < TABLES; table++) {
            parents[table] = random.nextInt(Math.max(1, table));
            var key = ", foreign key (parent) references t%d (id) on delete %s on update %s"
                    .formatted(
                            parents[table],
                            oneOf("cascade", "cascade", "set null"),
                            hasChangingIds(parents[table]) ? "cascade" : "restrict");
            statements.add("create table t%d (id int primary key, parent int, amount int%s)"
                    .formatted(table, table == 0 ? "" : key));
            link("t" + parents[table], "t" + table);
            for (int row = 0; row < 5; row++) {
                statements.add(insert(table));
            }
        }
        for (int number = 0; number < ROUTINES; number++) {
            statements.addAll(List.of(reader(number), procedure(number)));
            statements.add(routine("function w" + number + "() returns int", "call p" + number + "(); return 1;"));
            link("w" + number, "p" + number);
        }
        IntStream.range(0, VIEWS).forEach(view -> statements.add(view(view)));
        // A trigger writes only later tables, so that the triggers have no cycle.
        random.ints(3, 0, TABLES - 1)
                .forEach(table -> statements.addAll(trigger("t" + table, change("t" + table, table + 1))));
        statements.add("create table audit (id int, amount int)");
        for (var table : unrelated()) {
            statements.add("create table " + table + " (id serial, amount int)");
            statements.addAll(trigger(table, "insert into audit select count(*), f0() from t1;"));
        }
        return statements;
    }

    private void link(String cause, String changed) {
        changes.computeIfAbsent(cause, first -> new ArrayList<>()).add(changed);
    }

    private String routine(String head, String body) {
        return (dialect.isMysql()
                        ? "create or replace %s begin declare n int default 0; %s end"
                        : "create or replace %s language plpgsql as $$ declare n int := 0; begin %s end $$")
                .formatted(head, body);
    }

    private String reader(int number) {
        var body = oneOf("return (select sum(amount) from %s x);", "select count(*) into n from %s x; return n;")
                .formatted(source(0));
        reads.put("f" + number, names(body));
        return routine("function f" + number + "() returns int", body);
    }

    private String procedure(int number) {
        changes.remove("p" + number);
        return routine("procedure p" + number + "()", change("p" + number, 0));
    }

    /** Returns an update of the given table or a later one, within some control flow. */
    private String change(String cause, int firstTable) {
        var table = "t" + random.nextInt(firstTable, TABLES);
        link(cause, table);
        return oneOf(
                        "%s",
                        "if (case when n = 0 then true end) then %s end if;",
                        "case n when 1 then select 'it''s; end' into n; else begin %s end; end case;",
                        dialect.isMysql()
                                ? "l: while n = 0 do %s leave l; end while;"
                                : "<<l>> while n = 0 loop %s exit l; end loop;")
                .formatted("update " + spelled(table) + " set amount = amount + 1 where id % 3 = 0;");
    }

    private List<String> trigger(String table, String body) {
        lastId++;
        var name = "fired" + lastId;
        var head = "trigger %s after %s on %s for each row".formatted(name, oneOf("insert", "update", "delete"), table);
        return dialect.isMysql()
                ? List.of(routine(head, body))
                : List.of(
                        routine("function " + name + "() returns trigger", body + " return null;"),
                        "create " + head + " execute function " + name + "()");
    }

    /** Returns whether no cascade, trigger, routine or view leads from the writes to the query. */
    boolean isUnrelated(String query, List<String> writes) {
        var targets = writes.stream().map(write -> names(write).get(0)).toList();
        return Collections.disjoint(reachable(names(query), reads), reachable(targets, changes));
    }

    private static List<String> names(String sql) {
        return NAME.matcher(sql).results().map(MatchResult::group).toList();
    }

    private static List<String> reachable(List<String> first, Map<String, List<String>> links) {
        var all = new ArrayList<>(first);
        for (int at = 0; at < all.size(); at++) {
            links.getOrDefault(all.get(at), List.of()).stream()
                    .filter(name -> !all.contains(name))
                    .forEach(all::add);
        }
        return all;
    }

    private static boolean hasChangingIds(int table) {
        return table % 2 == 1;
    }

    String redefinition() {
        return switch (random.nextInt(3)) {
            case 0 -> reader(random.nextInt(ROUTINES));
            case 1 -> procedure(random.nextInt(ROUTINES));
            default -> view(random.nextInt(VIEWS));
        };
    }

    /** A view can read the views before it. */
    private String view(int number) {
        var view =
                "create or replace view v%d as select a.id, a.parent, a.amount from %s a where a.amount %% 7 <> (select count(*) %% 7 from %s b)"
                        .formatted(number, source(number), source(number));
        reads.put("v" + number, names(view));
        return view;
    }

    private String source(int views) {
        return spelled(
                views > 0 && random.nextBoolean()
                        ? "v" + random.nextInt(views)
                        : "t" + (1 + random.nextInt(TABLES - 1)));
    }

    private String spelled(String name) {
        return oneOf(name, dialect.quoted(name), home() + name, "/* it's t0 */ " + name);
    }

    private String oneOf(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    String query() {
        return oneOf(
                        "select sum(id + amount + coalesce(parent, 0)) from %s x",
                        "select sum(a.id + b.amount) from %s a, %s b",
                        "select f" + random.nextInt(ROUTINES) + "()",
                        "select count(*) + f" + random.nextInt(ROUTINES) + "() from %s x",
                        "select count(*) from %s a left join %s b on b.parent = a.id where 'from t0' <> ''",
                        "with c as (select id from %s x) select (select sum(id) from c) + count(*) from %s y",
                        "select id from %s a order by (select count(*) from %s b where b.amount > a.amount), id",
                        "select id from %s a union select parent from %s b order by 1")
                .formatted(source(VIEWS), source(VIEWS));
    }

    private String insert(int table) {
        var parent = table == 0
                ? "null"
                : "(select id from t%d order by (id * %d) %% 11, id limit 1)"
                        .formatted(parents[table], random.nextInt(11));
        return "insert into %s (id, parent, amount) select %d, %s, %d"
                .formatted(spelled("t" + table), ++lastId, parent, random.nextInt(100));
    }

    String write() {
        int table = random.nextInt(TABLES);
        var name = spelled("t" + table);
        return switch (random.nextInt(9)) {
            case 0 -> "update %s set amount = amount + 1".formatted(name);
            case 1 -> "update %s set %s".formatted(name, hasChangingIds(table) ? "id = -id" : "amount = 0");
            case 2 -> "delete from %s where abs(id) %% 4 = %d".formatted(name, random.nextInt(4));
            case 3 -> oneOf("call p%d()", "select w%d()").formatted(random.nextInt(ROUTINES));
            case 4, 5 ->
                oneOf(
                                "insert into %s (amount) values (1) returning id",
                                "update %s set amount = amount + 1", "delete from %s where amount > 2")
                        .formatted(oneOf(unrelated().toArray(String[]::new)));
            default -> insert(table);
        };
    }
}
