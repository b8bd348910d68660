package io.concord.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.jdbc.Fact.Kind;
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
            POSTGRESQL | select * from a for no key update of a | a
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
                "call report() | procedure",
                "fetch all from results | procedure"
            })
    void a_query_in_doubt_has_an_obstacle(String sql, String reason) {
        assertThat(effect(Dialect.POSTGRESQL, sql).obstacle()).contains(reason);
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
        var parts = "select|update|insert|into|from|a|create|temp|table|if|(|)|;|.|'|\"|`|$$|$|/*|*/|--|#|\\|e'| | "
                .split("[|]", -1);

        for (int round = 0; round < 5_000; round++) {
            var sql = random.ints(random.nextInt(12), 0, parts.length)
                    .mapToObj(part -> parts[part])
                    .collect(Collectors.joining());
            assertThat(effect(Dialect.values()[round % 4], sql).reads()).as(sql).isSubsetOf("a");
        }
    }
}
