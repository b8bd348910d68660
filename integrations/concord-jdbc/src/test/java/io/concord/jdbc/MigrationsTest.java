package io.concord.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.EmbeddedConcord;
import java.util.List;
import liquibase.integration.spring.SpringLiquibase;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Each migration has connections of its own, which come from no bean. */
@Tag("long")
class MigrationsTest {
    private static final String PRICE = "select price from product";
    private static final String SCRIPT = "classpath:migrations/V2__raise.sql";

    static class WithFlyway {
        @Bean(initMethod = "migrate")
        Flyway flyway(@Value("${spring.datasource.url}") String url) {
            return Flyway.configure()
                    .dataSource(url, "owner", "secret")
                    .locations("migrations")
                    .baselineOnMigrate(true)
                    .load();
        }
    }

    static class WithLiquibase {
        @Bean
        SpringLiquibase liquibase(@Value("${spring.datasource.url}") String url) {
            var liquibase = new SpringLiquibase();
            liquibase.setAnalyticsEnabled(false);
            liquibase.setDataSource(new DriverManagerDataSource(url, "owner", "secret"));
            liquibase.setChangeLog(SCRIPT);
            return liquibase;
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {WithFlyway.class, WithLiquibase.class})
    void the_migration_of_a_tool_is_seen(Class<?> tool) throws Exception {
        assertSeen(List.of(tool));
    }

    @Test
    void a_script_of_spring_boot_is_seen() throws Exception {
        assertSeen(
                List.of(),
                "spring.sql.init.username=owner",
                "spring.sql.init.password=secret",
                "spring.sql.init.mode=always",
                "spring.sql.init.data-locations=" + SCRIPT);
    }

    private static void assertSeen(List<Class<?>> beans, String... more) throws Exception {
        try (var database = new Server(Dialect.H2);
                var store = EmbeddedConcord.start()) {
            database.run(List.of("create table product (price int)", "insert into product values (10)"));
            database.asAdmin("create user owner password 'secret' admin");
            var settings = Instance.settings(store, database.url().replace(";USER=sa", ""), "product");
            try (var reader = Instance.start(settings, List.of())) {
                reader.fill(PRICE);

                Instance.start(settings, beans, more).close();

                assertThat(reader.ask(PRICE)).isEqualTo("[11]");
            }
        }
    }
}
