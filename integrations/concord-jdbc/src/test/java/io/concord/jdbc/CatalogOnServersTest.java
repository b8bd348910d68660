package io.concord.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The queries of the catalog deliver the code and the versions that real servers have. */
@Tag("long")
class CatalogOnServersTest {
    private static Catalog catalogOf(Server database, String user) throws SQLException {
        try (var connection = DriverManager.getConnection(database.url(user, "shop"))) {
            return new Catalog(database.dialect, database.dialect.facts(connection), List.of("a", "b"));
        }
    }

    /** Each line has a statement, an arrow, and the tables that the statement evicts. */
    private static void assertWrites(Catalog catalog, String lines) {
        var found = lines.lines()
                .map(line -> line.substring(0, line.indexOf(" -> ")))
                .map(sql -> sql + " -> " + new TreeSet<>(catalog.effectOf(sql).writes()));
        assertThat(found).containsExactlyElementsOf(lines.lines().toList());
    }

    private static void assertReads(Catalog catalog, String query, String table) {
        assertThat(catalog.effectOf(query).obstacle()).isEmpty();
        assertThat(catalog.effectOf(query).reads()).containsExactly(table);
    }

    private static void assertChangesFacts(Server database, boolean changes, String... migrations) throws SQLException {
        for (var migration : migrations) {
            var before = catalogOf(database, "shop").facts;
            database.run(List.of(migration));
            assertThat(catalogOf(database, "shop").facts.equals(before))
                    .as(migration)
                    .isNotEqualTo(changes);
        }
    }

    @Test
    void postgresql_shows_its_code_and_migrations() throws Exception {
        try (var database = new Server(Dialect.POSTGRESQL)) {
            database.asAdmin("create extension moddatetime", "create extension refint");
            database.run(List.of("""
                    create type mood as enum ('good');
                    create type pair as (x int);
                    create domain amount as int;
                    create table a (x int, y int, m mood, p pair, n amount);
                    create table b (x int);
                    create function bump() returns int language sql begin atomic update a set x = 1; select 1; end;
                    create function top() returns int return (select max(x) from b);
                    create function liar() returns int immutable language sql as 'select max(x) from b';
                    create function due(t timestamptz default now()) returns int language sql as 'select 1';
                    create function report() returns setof int stable language plpgsql as $$ begin return query execute 'table b'; end $$;
                    create function clear() returns trigger language plpgsql as 'begin delete from b; return null; end';
                    create table film (title text, words tsvector, changed timestamp);
                    create trigger words before insert or update on film for each row
                      execute function tsvector_update_trigger(words, 'pg_catalog.english', title);
                    create trigger changed before update on film for each row execute function moddatetime(changed);
                    create trigger clear after delete on film for each row when (bump() > 0) execute function clear();
                    create table keyed (x int);
                    create trigger keyed after delete on keyed for each row execute function check_foreign_key(1, 'cascade', x, b, x);
                    create table ruled (x int);
                    create rule two as on update to ruled where new.x > 0 do instead (update a set x = 1; delete from b);
                    create rule quiet as on insert to ruled do instead nothing;
                    create domain counted as int default bump();
                    create table typed (x counted);
                    create table checked (x int check (bump() > 0));
                    create table days (x int) partition by list (x);
                    create table "day.1" partition of days for values in (1);
                    create trigger clear after delete on "day.1" for each row execute function clear()
                    """.split(";\n", -1)));

            var catalog = catalogOf(database, "shop");

            assertWrites(catalog, """
                    update film set title = '' -> []
                    delete from film -> [a, b]
                    delete from keyed -> [*]
                    insert into ruled values (1) -> []
                    update ruled set x = 1 -> [a, b]
                    insert into typed default values -> [a]
                    insert into checked values (1) -> [a]
                    insert into days values (1) -> []
                    update days set x = 2 -> [b]
                    select report() -> []
                    """);
            assertReads(catalog, "select top()", "b");
            assertReads(catalog, "select liar()", "b");
            assertThat(catalog.effectOf("select due()").obstacle()).contains("now");
            assertThat(catalog.effectOf("select report()").obstacle()).contains("dynamic SQL");
            assertChangesFacts(
                    database,
                    true,
                    "alter type mood rename value 'good' to 'fine'",
                    "alter type pair add attribute y int",
                    "alter domain amount set default 1",
                    "alter table a rename m to z; alter table a rename y to m; alter table a rename z to y",
                    "alter table a alter m type bigint");
            assertChangesFacts(database, false, "alter table film add x int", "insert into b values (1)", "analyze");
        }
    }

    @Test
    void mariadb_shows_its_code_and_migrations() throws Exception {
        try (var database = new Server(Dialect.MARIADB)) {
            database.run("""
                    create table a (x int, y int, m enum('good'))
                    create table b (x int)
                    create table film (x int)
                    create function top() returns int begin declare n int; select max(x) into n from b; return n; end
                    create function bump() returns int no sql begin do 'it''s'; update a set x = 1; do 'it\\'s'; return 1; end
                    create procedure clear() begin do '\\\\'; delete from b; do '\\\\'; end
                    set sql_mode = oracle; create procedure old as begin clear; end
                    create trigger touch before insert on film for each row set new.x = top()
                    create trigger bump before update on film for each row set new.x = length('it''s') + bump() + length('it\\'s')
                    create trigger clear after delete on film for each row call clear()
                    """.lines().toList());
            database.asAdmin("grant select, insert, update, trigger on shop.* to importer@'127.0.0.1'");

            var catalog = catalogOf(database, "shop");

            assertWrites(catalog, """
                    insert into film values (1) -> []
                    update film set x = 1 -> [a]
                    {call shop.clear} -> [b]
                    call old() -> [*]
                    """);
            assertReads(catalog, "select top()", "b");
            assertWrites(catalogOf(database, "importer"), "update film set x = 1 -> [*]");
            database.asAdmin("grant execute on shop.* to importer@'127.0.0.1'");
            assertWrites(catalogOf(database, "importer"), """
                    update film set x = 1 -> [*]
                    call clear() -> [*]
                    """);
            assertChangesFacts(
                    database,
                    true,
                    "alter table a modify m enum('fine')",
                    "alter table a change x y int, change y x int",
                    "alter table a modify x decimal(5, 2)");
            assertChangesFacts(database, false, "alter table film add y int", "insert into b values (1)");
        }
    }
}
