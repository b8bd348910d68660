package io.concord.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.jdbc.Fact.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CatalogTest {
    private static final String LONG_NAME = "a".repeat(63);
    private static final Set<Fact> FACTS = Set.of(
            new Fact(Kind.TABLE, "public", "a", ""),
            new Fact(Kind.TABLE, "public", "b", ""),
            new Fact(Kind.TABLE, "public", "Odd \"name", ""),
            new Fact(Kind.TABLE, "public", LONG_NAME, ""),
            new Fact(Kind.TABLE, "public", "role", ""),
            new Fact(Kind.TABLE, "public", "order", ""),
            new Fact(Kind.TABLE, "public", "parent", ""),
            new Fact(Kind.TABLE, "public", "stock", ""),
            new Fact(Kind.TABLE, "public", "north", ""),
            new Fact(Kind.TABLE, "public", "guarded", ""),
            new Fact(Kind.PARENT, "public", "north", "stock"),
            new Fact(Kind.ON_DELETE, "public", "parent", "a"),
            new Fact(Kind.ON_UPDATE, "public", "a", "b"),
            new Fact(Kind.POLICY, "public", "guarded", "exists (select 1 from b)"),
            new Fact(Kind.VIEW, "public", "both", "select role from a join b using (id)"),
            new Fact(Kind.VIEW, "public", "hidden", ""),
            new Fact(Kind.UNSEEN_TABLE, "public", "remote", ""),
            new Fact(Kind.OTHER_SCHEMA, "other", "", ""));

    private static Effect effect(Dialect dialect, String sql) {
        var listed = List.of("A", "public.b", "Odd \"name", LONG_NAME, "stock", "guarded");
        return new Catalog(dialect, FACTS, listed).effectOf(sql.replace("\\n", "\n"));
    }

    private static String sorted(Set<String> tables) {
        return String.join(" ", new TreeSet<>(tables));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            POSTGRESQL | select * from a order by (select max(id) from b) | a b
            POSTGRESQL | select * from a join a c on a.id = c.id, b | a b
            POSTGRESQL | select * from (a cross join (b cross join a d)) | a b
            POSTGRESQL | select * from a where id in (table b) | a b
            POSTGRESQL | select id from a where id > 0 union table b | a b
            POSTGRESQL | select * from a, lateral (select * from only public.B limit 1) x | a b
            POSTGRESQL | with x as (select * from b) select * from x limit (select count(*) from a) | a b
            POSTGRESQL | select count(*) filter (where id in (select id from b)) over (order by id) from a | a b
            POSTGRESQL | select 'it''s from role', $$ ' from role $$, $x$ $$ $x$ from a | a
            POSTGRESQL | select '\\' from a where x like ? escape '' and y in (select y from b) | a b
            POSTGRESQL | select E'\\' from role' from a | a
            POSTGRESQL | select /* /* ' */ from role */ 1 from a -- it's\\n, b | a b
            POSTGRESQL | select * from "Odd ""name" | odd "name
            POSTGRESQL | select id, role, a.role, max(role) as role from a where role = 1 order by role | a
            POSTGRESQL | select * from a join b on a.role = role | a b
            POSTGRESQL | select price / 100. from a | a
            POSTGRESQL | select a.as from a | a
            POSTGRESQL | select a.from, a.role from a | a
            POSTGRESQL | select * from both | a b
            POSTGRESQL | select * from north | stock
            POSTGRESQL | select * from guarded | b guarded
            POSTGRESQL | select 'now or never', 'nowhere', age(max(x), y), substring(x for 2) from a | a
            MARIADB | select 'today' from a | a
            MARIADB | select '\\' from role' from a | a
            MARIADB | select 1--1 from a # it's\\n, `b` | a b
            MARIADB | select 1 from a use index for order by (i), b | a b
            MARIADB | select replace(x, 'a', 'b'), insert(x, 1, 1, 'c') from a straight_join b | a b
            MARIADB | select 1 /*!50000 from a */ | a
            """)
    void a_query_reads_exactly_its_tables(Dialect dialect, String sql, String tables) {
        var effect = effect(dialect, sql);

        assertThat(sorted(effect.reads())).isEqualTo(tables);
        assertThat(effect.obstacle()).isEmpty();
        assertThat(effect.writes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            POSTGRESQL | insert into role select * from a | ~~
            POSTGRESQL | insert into role (a, b) values (1, 2) on conflict (a) do update set b = 1 | ~~
            POSTGRESQL | update role set a = (select 1 from b) from a where b = 1 | ~~
            POSTGRESQL | delete from role where id in (select id from a) returning b | ~~
            POSTGRESQL | insert into a values (1) | a
            POSTGRESQL | insert into a values (1) on conflict (id) do update set id = 2 | a b
            POSTGRESQL | update parent set id = 2 | ~~
            POSTGRESQL | delete from only parent | a b
            POSTGRESQL | with gone as (delete from b returning *) insert into north select * from gone | b stock
            POSTGRESQL | explain analyze delete from b | b
            POSTGRESQL | select * from a for no key update of a | ~~
            POSTGRESQL | select 1; /* ; */ UPDATE public."b" SET x = ';' | b
            POSTGRESQL | merge into b using a on true when matched then delete | b
            POSTGRESQL | truncate table role, b | b
            POSTGRESQL | truncate role cascade | *
            POSTGRESQL | copy b from stdin | *
            POSTGRESQL | {? = call something(?)} | *
            POSTGRESQL | commit prepared 'x' | *
            POSTGRESQL | alter table role add x int | * *catalog
            POSTGRESQL | set search_path = a; savepoint b; rollback to b | ~~
            MARIADB | update role r join (b join role) on r.id = b.id set r.x = 1 | b
            MARIADB | delete x from role, b as x where 1 | b
            MARIADB | insert low_priority ignore b set x = 1 | b
            MARIADB | analyze update b set x = 1 | b
            MARIADB | analyze table b | ~~
            MARIADB | update both set role = 1 | a b
            MARIADB | update hidden set role = 1 | *
            MARIADB | update other.role set x = 1 | *
            MARIADB | set statement max_statement_time = 1 for update b set x = 1 | *
            MARIADB | begin not atomic update b set x = 1; end | *
            H2 | select id from final table (insert into b values (1)) | b
            """)
    void a_write_changes_exactly_its_tables(Dialect dialect, String sql, String tables) {
        assertThat(sorted(effect(dialect, sql).writes())).isEqualTo(tables);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "select * from a, role | it reads role",
                "select * from a, remote | cannot be seen",
                "select * from hidden | SHOW VIEW",
                "select * from other.a | another database",
                "select * from pg_class | system table",
                "select * from a where until > current_date | current_date",
                "select query_to_xml('table role', true, true, '') | query_to_xml",
                "update a set id = 1 | it writes",
                "select * from a where until > 'now'::timestamp | the clock",
                "select * from a where until > timestamp ' Tomorrow 10:00' | the clock",
                "select * from a where span && $$[today,)$$ | the clock",
                "select age(coalesce(x, y)) from a | the clock",
                "select utc_timestamp from a | utc_timestamp",
                "select next value for numbers | nextval",
                "select * from a for update | a lock",
                "select * from a for no key update of a | a lock",
                "select * from (select * from a for key share) x | a lock",
                "select * from a for share skip locked | a lock",
                "select * from a lock in share mode | a lock",
                "select pg_advisory_xact_lock(1) | a lock",
                "call report() | procedure",
                "fetch all from results | procedure"
            })
    void a_query_in_doubt_has_an_obstacle(String sql, String reason) {
        assertThat(effect(Dialect.POSTGRESQL, sql).obstacle()).contains(reason);
    }

    private static Effect effectOfBody(Dialect dialect, String body) {
        var facts = new HashSet<>(FACTS);
        facts.add(new Fact(Kind.WRITING_FUNCTION, "public", "f", body));
        facts.add(new Fact(Kind.WRITING_FUNCTION, "public", "clear_b", "delete from b"));
        return new Catalog(dialect, facts, List.of("a", "b", "stock")).effectOf("call f()");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            POSTGRESQL | begin new.a = now(); new.b[1] := f(); return new; end | ~~
            POSTGRESQL | begin insert into role select execute, x.execute from a x; end | ~~
            POSTGRESQL | begin if case when x then y end then update b set x = 1; else delete from north; end if; end | b stock
            POSTGRESQL | begin if .5 > random() then update b set x = 1; end if; end | b
            POSTGRESQL | #variable_conflict use_column <<top>> declare x int; y int := clear_b(); begin null; end top | b
            POSTGRESQL | begin case x when 1 then null; when 2 then truncate b; end case; end | b
            POSTGRESQL | begin for r in delete from b returning id loop insert into a values (1); exit when x; end loop; end | a b
            POSTGRESQL | begin open c for update b set x = 1 returning x; end | b
            POSTGRESQL | begin null; exception when unique_violation or others then perform clear_b(); end | b
            POSTGRESQL | begin create temp table x as select * from a; refresh materialized view remote; end | ~~
            POSTGRESQL | begin if x then execute 'select 1'; end if; end | *
            POSTGRESQL | begin return query execute x; end | *
            POSTGRESQL | begin for r in execute x loop null; end loop; end | *
            POSTGRESQL | begin open c for execute x; end | *
            POSTGRESQL | declare x int; begin alter table a drop x; end | *
            POSTGRESQL | begin call unknown(); end | *
            POSTGRESQL | select 'unclosed | *
            POSTGRESQL | ~~ | *
            MARIADB | set new.a = now() | ~~
            MARIADB | begin declare exit handler for sqlstate value '1', not found, 1062 replace b values (1); end | b
            MARIADB | top: begin declare x int; l: while x do repeat call clear_b; until x end repeat; leave l; end while; end | b
            MARIADB | if (x) then do 1; elseif if(x, 1, 0) then insert a set x = 1; end if | a
            MARIADB | begin prepare s from @x; execute s; end | *
            MARIADB | execute immediate @x | *
            MARIADB | call other.clear_b() | *
            MARIADB | set new.x = invisible.f() | *
            """)
    void a_body_changes_exactly_its_tables(Dialect dialect, String body, String tables) {
        assertThat(sorted(effectOfBody(dialect, body).writes())).isEqualTo(tables);
    }

    @Test
    void a_routine_may_have_another_body_while_the_catalog_is_old() {
        assertThat(effectOfBody(Dialect.POSTGRESQL, "select 1").inDoubt().writes())
                .containsExactly("*");
    }

    @Test
    void the_effect_of_a_write_does_not_grow_with_partitions_or_schemas() {
        var facts = new HashSet<>(FACTS);
        for (int i = 0; i < 5_000; i++) {
            facts.add(new Fact(Kind.TABLE, "public", "day" + i, ""));
            facts.add(new Fact(Kind.PARENT, "public", "day" + i, "stock"));
            facts.add(new Fact(Kind.TABLE, "tenant" + i, "role", ""));
        }
        var catalog = new Catalog(Dialect.POSTGRESQL, facts, List.of("a"));

        assertThat(catalog.effectOf("truncate day7, role").unlistedWrites()).containsOnly("public.stock", "role");
        assertThat(catalog.idsOf(List.of("day9", "tenant1.role")))
                .contains("public.stock", "role")
                .doesNotContain("tenant2.role");
    }

    @Test
    void postgresql_cuts_a_long_name() {
        assertThat(effect(Dialect.POSTGRESQL, "delete from " + LONG_NAME + "_links")
                        .writes())
                .containsExactly(LONG_NAME);
    }

    @Test
    void no_text_makes_the_search_fail() {
        var random = new Random(1);
        var parts =
                "begin |declare |handler |call |select|update|insert|into|from|a|create|temp|table|if|(|)|;|.|'|\"|`|$$|$|/*|*/|--|#|\\|e'| | "
                        .split("[|]", -1);

        for (int round = 0; round < 5_000; round++) {
            var sql = random.ints(random.nextInt(12), 0, parts.length)
                    .mapToObj(part -> parts[part])
                    .collect(Collectors.joining());
            assertThat(effect(Dialect.values()[round % 4], sql).reads()).as(sql).isSubsetOf("a");
            assertThat(effectOfBody(Dialect.values()[round % 4], sql).reads())
                    .as(sql)
                    .isSubsetOf("a");
        }
    }
}
