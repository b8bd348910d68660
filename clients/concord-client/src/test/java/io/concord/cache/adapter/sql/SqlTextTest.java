package io.concord.cache.adapter.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SqlTextTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        H2         | select author from book where id = any(array[(select max(book) from Pick)]) | book,pick
        H2         | select 1 // it's\\n from [Order Details] // it's | order details
        POSTGRESQL | select tags[(select 1 from pick)] from book | book,pick
        POSTGRESQL | select $$'$$, (select 1 from pick), $a$' from author$a$ | pick
        POSTGRESQL | select E'\\'', (select 1 from pick), E'\\'' | pick
        POSTGRESQL | select '\\'', (select 1 from pick), '\\'' | pick
        POSTGRESQL | select /* /* */ ' */ data #> '{a}' from pick -- ' | pick
        POSTGRESQL | select * from pick@by_book | pick
        POSTGRESQL | select 1 from shop1_2.book b1_0 join pick p1_0 on b1_0.author is null | book,pick
        POSTGRESQL | select 1 from book where a like ? escape '\\' and b = 'delete it' and c like ? escape '\\' | book
        MYSQL      | select 'it\\'s', (select 1 from pick), 'it\\'s' | pick
        MYSQL      | select 'it\\'s from author' from pick | pick
        MYSQL      | select 'C:\\', (select 1 from pick), 'D:\\' | pick
        MYSQL      | select 1--1 from book # it's\\n, `pick` # it's | book,pick
        MYSQL      | select /* /* */ 1 /*!50000 from pick */ | pick
        ORACLE     | select q'[it's]', (select 1 from pick), NQ'!it's from author!' from book | book,pick
        ORACLE     | select /* /* */ 1from pick#2 /* */ | pick#2
        SQL_SERVER | select [it's], [a]] from author] from [dbo].[Order Details] [it's] | order details
        SQL_SERVER | select @delete from\u00a0pick with (nolock) cross apply (select 1 from book) b | book,pick
        DB2        | select 1 from pick#2 for read only with rs use and keep update locks | pick#2
        SPANNER    | select '''it's''' from pick@{force_index=a} where b = '''it's''' | pick
        UNKNOWN    | select 1 from book where id in pick | book,pick
        UNKNOWN    | select { it's } 1 from pick { it's } | pick
        """)
    void a_query_reads_exactly_its_tables(Syntax syntax, String line, String tables) {
        var sql = line.replace("\\n", "\n");
        var expected = tables.split(",", -1);

        var text = SqlText.of(sql, syntax).limitedTo(Set.of("author", "book", "pick", "pick#2", "order details"));

        assertThat(text.tables()).containsExactlyInAnyOrder(expected);
        assertThat(text.isWrite()).isFalse();
        assertThat(SqlText.of(sql, Syntax.UNKNOWN).tables()).contains(expected);
    }

    @ParameterizedTest
    @EnumSource
    void no_text_hides_an_earlier_table(Syntax syntax) {
        var random = new Random(1);
        var parts = "update |from |1|(|)|[|]|{|}|;|.|'|''|\"|`|$$|/*|*/|--|#|\\|e'|q'| ".split("[|]", -1);

        for (int round = 0; round < 500; round++) {
            var sql = random.ints(random.nextInt(10), 0, parts.length)
                    .mapToObj(part -> parts[part])
                    .collect(Collectors.joining("", "select 1 from book where ", ""));
            assertThat(SqlText.of(sql, syntax).tables()).as(sql).contains("book");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        UPDATE shop."Book" SET price = 1 RETURNING id                                    | book
        /* select */ insert into Book(id) values (1) on conflict (id) do update set id = 2 returning * | book
        with gone as (delete from only `book` returning *) select * from gone            | book
        select * from final table (merge into book key (id) values (1))                  | book
        update shop..[Order Details] set price = 1                                       | order details
        with a as (select 1) merge book using a on 1 = 1 when matched then update set x = 1 | book
        set nocount on update book set price = 1                                         | book
        delete from [dbo].[Book] output deleted.id                                       | book
        select 'it''s' from old table (update book set title = 'delete from author')     | book
        """)
    void a_query_that_writes_names_its_table(String sql, String table) {
        var text = SqlText.of(sql, Syntax.H2);

        assertThat(text.isWrite()).isTrue();
        assertThat(text.targets()).containsExactly(table);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "call tidy()",
                "{? = call tidy(?)}",
                "EXEC tidy",
                "select 1; call tidy()",
                "replace into book values (1) returning id"
            })
    void an_unknown_statement_can_write_and_delete_anything(String sql) {
        var text = SqlText.of(sql, Syntax.H2);

        assertThat(text.isWrite() && text.mayDelete()).isTrue();
        assertThat(text.targets()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select * from book for update skip locked",
                "select [update], $$delete from book$$ from book inner merge join pick on 1 = 1",
                "select * from book for no key update of book",
                "-- update book\n(select 1) union (select 2)",
                "with b as (select 'update book' from book) select * from b",
                "select insert(title, 1, 2, 'x'), b.update_time, \"update\" from book b"
            })
    void a_plain_query_writes_nothing(String sql) {
        assertThat(SqlText.of(sql, Syntax.H2).isWrite()).isFalse();
    }

    @Test
    void the_column_of_an_alias_is_no_table() {
        var text = SqlText.of(
                "select b1_0.author from shop.Book b1_0 join \"Order\" o1_0 on o1_0.book = b1_0.id", Syntax.UNKNOWN);

        assertThat(text.tables()).contains("book", "order").doesNotContain("author");
    }
}
