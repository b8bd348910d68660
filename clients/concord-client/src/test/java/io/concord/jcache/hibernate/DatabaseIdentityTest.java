package io.concord.jcache.hibernate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.h2.jdbcx.JdbcDataSource;
import org.hibernate.cfg.Configuration;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseIdentityTest {
    private static final String NORTH = "jdbc:h2:mem:identity-north";

    @Test
    void only_another_database_or_schema_has_another_identity() {
        var north = identity(NORTH, Map.of());

        assertThat(identity(NORTH + ";LOCK_TIMEOUT=500", Map.of("hibernate.connection.username", "bob")))
                .isEqualTo(north);
        assertThat(List.of(
                        north,
                        identity("jdbc:h2:mem:identity-south", Map.of()),
                        identity(NORTH + ";SCHEMA=INFORMATION_SCHEMA", Map.of()),
                        identity(NORTH, Map.of("hibernate.default_schema", "shop"))))
                .doesNotHaveDuplicates();
    }

    @Test
    void a_database_that_is_away_equals_no_other() {
        var absent = new JdbcDataSource();
        absent.setURL(NORTH + ";IFEXISTS=TRUE");
        var settings = Map.of(
                "hibernate.dialect",
                "org.hibernate.dialect.H2Dialect",
                "hibernate.boot.allow_jdbc_metadata_access",
                "false",
                "hibernate.connection.datasource",
                absent);

        assertThat(identity(NORTH, settings)).isNotEqualTo(identity(NORTH, settings));
    }

    @ParameterizedTest
    @CsvSource({
        "jdbc:postgresql://127.0.0.1/shop?password=se@cret&ssl=true, jdbc:postgresql://localhost/shop[]",
        "jdbc:mysql://alice:secret@db/shop, jdbc:mysql://db/shop[]",
        "jdbc:oracle:thin:alice/secret@//db:1521/shop, jdbc:oracle:thin:@//db:1521/shop[]",
        "jdbc:sqlserver://db;password=secret;databaseName=shop, jdbc:sqlserver://db[databasename=shop]",
        "jdbc:db2://db:50000/shop:password=secret;, jdbc:db2://db:50000/shop[]"
    })
    void an_address_has_neither_secrets_nor_harmless_options(String url, String address) {
        assertThat(DatabaseIdentity.address(url)).isEqualTo(address);
    }

    private static String identity(String url, Map<String, ?> more) {
        var settings = new Configuration()
                .setProperty("hibernate.connection.url", url)
                .setProperty("hibernate.connection.pool_size", "1")
                .setProperty("hibernate.cache.use_second_level_cache", "false");
        settings.getProperties().putAll(more);
        try (var sessions = (SessionFactoryImplementor) settings.buildSessionFactory()) {
            // The second call needs the only connection again.
            DatabaseIdentity.of(sessions);
            return DatabaseIdentity.of(sessions);
        }
    }
}
