package io.concord.jcache.hibernate;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SqlTextTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        UPDATE shop."Book" SET price = 1 RETURNING id                                    | book
        /* select */ insert into Book(id) values (1) on conflict (id) do update set id = 2 returning * | book
        with gone as (delete from only `book` returning *) select * from gone            | book
        select * from final table (merge into book key (id) values (1))                  | book
        delete from [dbo].[Book] output deleted.id                                       | book
        select 'it''s' from old table (update book set title = 'delete from author')     | book
        """)
    void a_query_that_writes_names_its_table(String sql, String table) {
        var text = SqlText.of(sql);

        assertThat(text.isWrite()).isTrue();
        assertThat(text.targets()).containsExactly(table);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"call tidy()", "{? = call tidy(?)}", "EXEC tidy", "replace into book values (1) returning id"})
    void an_unknown_statement_can_write_and_delete_anything(String sql) {
        var text = SqlText.of(sql);

        assertThat(text.isWrite() && text.mayDelete()).isTrue();
        assertThat(text.targets()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select * from book for update skip locked",
                "select * from book for no key update of book",
                "-- update book\n(select 1) union (select 2)",
                "with b as (select 'update book' from book) select * from b",
                "select insert(title, 1, 2, 'x'), b.update_time, \"update\" from book b"
            })
    void a_plain_query_writes_nothing(String sql) {
        assertThat(SqlText.of(sql).isWrite()).isFalse();
    }

    @Test
    void the_column_of_an_alias_is_no_table() {
        var text = SqlText.of("select b1_0.author from shop.Book b1_0 join \"Order\" o1_0 on o1_0.book = b1_0.id");

        assertThat(text.names()).contains("book", "order").doesNotContain("author");
    }
}
