package io.concord.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.EmbeddedConcord;
import io.concord.jdbc.Instance.Style;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("long")
class SchemasTest {
    private static final String ROLES = "select count(*) from role";
    private static final String OF_BILLING = "select count(*) from billing.role";

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "H2"})
    void a_qualified_name_means_one_table(Dialect dialect) throws Exception {
        try (var database = new Server(dialect);
                var store = EmbeddedConcord.start()) {
            database.asAdmin("create schema billing" + (dialect == Dialect.H2 ? "" : " authorization shop"));
            database.run(List.of("create table role (id int)", "create table billing.role (id int)"));
            try (var shop = Instance.start(Instance.settings(store, database.url(), "public.role"), List.of())) {
                shop.fill(ROLES);
                shop.sql().update("insert into billing.role values (1)");
                assertThat(shop.hits(ROLES)).isTrue();
                shop.sql().update("insert into role values (1)");
                assertThat(shop.ask(ROLES)).isEqualTo("[1]");

                shop.assertNeverHits(Style.PLAIN, OF_BILLING, shop.loadOf(OF_BILLING));
                shop.inTransaction(status -> {
                    shop.sql()
                            .execute(dialect == Dialect.H2 ? "set schema billing" : "set local search_path = billing");
                    shop.assertNeverHits(Style.PLAIN, "of a tenant", shop.loadOf(ROLES));
                    shop.sql().execute(dialect == Dialect.H2 ? "set schema public" : "reset search_path");
                });

                try (var billing =
                        Instance.start(Instance.settings(store, database.url(), "billing.role"), List.of())) {
                    billing.fill(OF_BILLING);
                    shop.sql().update("insert into billing.role values (2)");
                    assertThat(billing.ask(OF_BILLING)).isEqualTo("[2]");
                }
            }
        }
    }
}
