package io.concord.jdbc;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Generates tables with cascades and views, and the statements that read and change them. */
final class RandomSchema {
    private static final int TABLES = 7;
    private static final int VIEWS = 4;

    private final Random random;
    private final Dialect dialect;
    private final int[] parents = new int[TABLES];
    private int lastId;

    RandomSchema(Random random, Dialect dialect) {
        this.random = random;
        this.dialect = dialect;
    }

    /** The first table is a parent of others, and is not followed. */
    static String followed() {
        return IntStream.range(1, TABLES).mapToObj(table -> "t" + table).collect(Collectors.joining(","));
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
            for (int row = 0; row < 5; row++) {
                statements.add(insert(table));
            }
        }
        IntStream.range(0, VIEWS).forEach(view -> statements.add(view(view)));
        return statements;
    }

    private static boolean hasChangingIds(int table) {
        return table % 2 == 1;
    }

    String redefinition() {
        return view(random.nextInt(VIEWS));
    }

    /** A view can read the views before it. */
    private String view(int number) {
        return "create or replace view v%d as select a.id, a.parent, a.amount from %s a where a.amount %% 7 <> (select count(*) %% 7 from %s b)"
                .formatted(number, source(number), source(number));
    }

    private String source(int views) {
        return spelled(
                views > 0 && random.nextBoolean()
                        ? "v" + random.nextInt(views)
                        : "t" + (1 + random.nextInt(TABLES - 1)));
    }

    private String spelled(String name) {
        return oneOf(
                name, dialect.quoted(name), (dialect.isMysql() ? "shop." : "public.") + name, "/* it's t0 */ " + name);
    }

    private String oneOf(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    String query() {
        return oneOf(
                        "select sum(id + amount + coalesce(parent, 0)) from %s x",
                        "select sum(a.id + b.amount) from %s a, %s b",
                        "select count(*) from %s a left join %s b on b.parent = a.id where 'from t0' <> ''",
                        "with c as (select id from %s x) select (select sum(id) from c) + count(*) from %s y",
                        "select id from %s a order by (select count(*) from %s b where b.amount > a.amount), id",
                        "select id from %s a union select parent from %s b order by 1")
                .formatted(source(VIEWS), source(VIEWS));
    }

    private String insert(int table) {
        var parent = table == 0
                ? "null"
                : "(select id from t%d order by (id * %d) %% 11 limit 1)".formatted(parents[table], random.nextInt(11));
        return "insert into %s (id, parent, amount) select %d, %s, %d"
                .formatted(spelled("t" + table), ++lastId, parent, random.nextInt(100));
    }

    String write() {
        int table = random.nextInt(TABLES);
        var name = spelled("t" + table);
        return switch (random.nextInt(6)) {
            case 0 -> "update %s set amount = amount + 1".formatted(name);
            case 1 -> "update %s set %s".formatted(name, hasChangingIds(table) ? "id = -id" : "amount = 0");
            case 2 -> "delete from %s where abs(id) %% 4 = %d".formatted(name, random.nextInt(4));
            default -> insert(table);
        };
    }
}
