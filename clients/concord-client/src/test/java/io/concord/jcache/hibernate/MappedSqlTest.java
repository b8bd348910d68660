package io.concord.jcache.hibernate;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cache.adapter.sql.Syntax;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MappedSqlTest {
    @ParameterizedTest
    @CsvSource({
        "SQLServer, SQL_SERVER",
        "SybaseASE, SQL_SERVER",
        "PostgresPlus, POSTGRESQL",
        "Cockroach, POSTGRESQL",
        "MariaDB, MYSQL",
        "H2, H2",
        "Oracle, ORACLE",
        "DB2z, DB2",
        "Spanner, SPANNER",
        "HSQL, UNKNOWN"
    })
    void a_dialect_has_the_syntax_of_its_family(String name, Syntax syntax) throws ClassNotFoundException {
        var dialect = getClass().getClassLoader().loadClass("org.hibernate.dialect." + name + "Dialect");

        assertThat(MappedSql.syntaxOf(dialect)).isEqualTo(syntax);
    }
}
