package io.concord.cache.adapter.sql;

import static io.concord.cache.adapter.sql.Lexer.Rule.BACKSLASHES;
import static io.concord.cache.adapter.sql.Lexer.Rule.BRACE_COMMENTS;
import static io.concord.cache.adapter.sql.Lexer.Rule.BRACKET_NAMES;
import static io.concord.cache.adapter.sql.Lexer.Rule.DOLLAR_QUOTES;
import static io.concord.cache.adapter.sql.Lexer.Rule.E_STRINGS;
import static io.concord.cache.adapter.sql.Lexer.Rule.HASH_COMMENTS;
import static io.concord.cache.adapter.sql.Lexer.Rule.MYSQL_COMMENTS;
import static io.concord.cache.adapter.sql.Lexer.Rule.NESTED_COMMENTS;
import static io.concord.cache.adapter.sql.Lexer.Rule.Q_STRINGS;
import static io.concord.cache.adapter.sql.Lexer.Rule.SIGNS_IN_NAMES;
import static io.concord.cache.adapter.sql.Lexer.Rule.SLASH_COMMENTS;
import static io.concord.cache.adapter.sql.Lexer.Rule.TRIPLE_QUOTES;

import io.concord.cache.adapter.sql.Lexer.Rule;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A family of databases with the same quotes and comments. */
public enum Syntax {
    /** Also Sybase. */
    SQL_SERVER,
    /** Also CockroachDB. */
    POSTGRESQL,
    /** Also MariaDB and TiDB. */
    MYSQL,
    H2,
    ORACLE,
    DB2,
    SPANNER,
    /** Any other database. Its SQL is read by the rules of every family. */
    UNKNOWN;

    /** Returns the lexer for a database with default settings. */
    public Lexer lexer() {
        return switch (this) {
            case SQL_SERVER -> lexerOf(BRACKET_NAMES, SIGNS_IN_NAMES, NESTED_COMMENTS);
            case POSTGRESQL -> lexerOf(DOLLAR_QUOTES, E_STRINGS, NESTED_COMMENTS);
            case MYSQL -> lexerOf(BACKSLASHES, HASH_COMMENTS, MYSQL_COMMENTS);
            case H2 -> POSTGRESQL.lexer().with(SLASH_COMMENTS);
            case ORACLE -> lexerOf(Q_STRINGS, SIGNS_IN_NAMES);
            case DB2 -> lexerOf(SIGNS_IN_NAMES, NESTED_COMMENTS);
            case SPANNER -> lexerOf(BACKSLASHES, HASH_COMMENTS, TRIPLE_QUOTES);
            case UNKNOWN -> lexerOf(BRACKET_NAMES, SIGNS_IN_NAMES);
        };
    }

    /** Returns a lexer for each mode that the database may have. The first one is the best for the target of a write. */
    List<Lexer> lexers() {
        var usual = lexer();
        return switch (this) {
            case SQL_SERVER, ORACLE, DB2, SPANNER -> List.of(usual);
            // standard_conforming_strings=off
            case POSTGRESQL -> List.of(usual, usual.with(BACKSLASHES));
            // NO_BACKSLASH_ESCAPES
            case MYSQL -> List.of(usual, usual.without(BACKSLASHES));
            // MODE=MSSQLServer
            case H2 -> List.of(usual.with(BRACKET_NAMES).with(SIGNS_IN_NAMES), usual);
            case UNKNOWN ->
                Stream.concat(
                                Stream.of(usual, lexerOf(BRACE_COMMENTS)),
                                Arrays.stream(values())
                                        .filter(other -> other != this)
                                        .flatMap(other -> other.lexers().stream()))
                        .toList();
        };
    }

    private static Lexer lexerOf(Rule... rules) {
        return new Lexer(Set.of(rules), Integer.MAX_VALUE);
    }
}
