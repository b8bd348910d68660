package io.concord.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.EmbeddedConcord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Services with a schema each share a database of PostgreSQL, and both follow the table {@code country}. */
@Tag("long")
class ServicesTest {
    private static final String ALWAYS = "concord.database.initialize-schema=always";

    @AutoClose
    private final EmbeddedConcord store = EmbeddedConcord.start();

    @AutoClose
    private final Server database;

    ServicesTest() throws Exception {
        database = new Server(Dialect.POSTGRESQL);
        database.asAdmin("create schema sales authorization shop", "create schema billing authorization shop");
        database.run(List.of(
                "create table sales.role (id int)",
                "create table billing.role (id int)",
                "create table country (id int)"));
    }

    private Instance start(String service, String... more) {
        var settings = new ArrayList<>(Instance.settings(store, database.url(), service + ".role,public.country"));
        settings.add("concord.client.cache-prefix=" + service + ".");
        return Instance.start(settings, List.of(), more);
    }

    private String inSchema(String schema) {
        return "spring.datasource.url=" + database.url() + "&currentSchema=" + schema;
    }

    private List<String> triggers() {
        return database.outside()
                .queryForList("select tgrelid::regclass || ' ' || tgfoid::regproc from pg_trigger", String.class);
    }

    private void assertFollow(String table, Instance... services) {
        var query = "select count(*) from " + table;
        List.of(services).forEach(service -> service.fill(query));
        database.run(List.of("insert into " + table + " values (1)"));
        var truth = database.outside().queryForList(query, String.class).toString();
        List.of(services)
                .forEach(service -> await().until(() -> service.ask(query).equals(truth)));
    }

    @ParameterizedTest
    @CsvSource({"sales, billing", "public, public"})
    void each_service_has_its_own_triggers(String first, String second) {
        try (var sales = start("sales", ALWAYS, inSchema(first));
                var billing = start("billing", ALWAYS, inSchema(second))) {
            assertThat(triggers())
                    .containsExactlyInAnyOrder(
                            "sales.role sales.concord_changes_sales",
                            "country sales.concord_changes_sales",
                            "billing.role billing.concord_changes_billing",
                            "country billing.concord_changes_billing");
            assertFollow("sales.role", sales);
            assertFollow("billing.role", billing);
            assertFollow("public.country", sales, billing);

            var roles = "select id from billing.role";
            await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
                billing.fill(roles);
                billing.sql().update("delete from public.country");
                assertThat(billing.hits(roles)).isTrue();
            });
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop", "importer"})
    void a_service_without_triggers_has_hits_beside_one_with_triggers(String user) {
        database.run(List.of(
                "grant usage on schema billing to importer", "grant select on billing.role, country to importer"));
        try (var sales = start("sales", ALWAYS, "concord.database.tables=country,sales.role");
                var billing = start("billing", "spring.datasource.url=" + database.url(user, ""))) {
            billing.fill("select count(*) from billing.role, country");
            assertFollow("country", sales);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"select 1", "delete from concord_changes"})
    void a_service_keeps_its_change_table_in_another_schema(String meanwhile) {
        start("sales", ALWAYS, "concord.database.tables=country,sales.role").close();
        database.run(List.of(meanwhile));

        try (var sales = start("sales");
                var billing = start("billing", ALWAYS)) {
            assertFollow("sales.role", sales);
            assertFollow("country", sales, billing);
            assertThat(triggers()).hasSize(4).contains("sales.role concord_changes", "country concord_changes");
        }
    }

    @Test
    void a_schema_can_have_any_name() {
        var schema = "\"Tenant's " + "x".repeat(50) + "\"";
        database.asAdmin("alter schema sales rename to " + schema);

        try (var tenant = start("sales", ALWAYS, "concord.database.tables=" + schema + ".role")) {
            assertFollow(schema + ".role", tenant);
        }
    }

    @Test
    void the_partitions_of_an_unlisted_table_do_not_hold_up_the_start() {
        database.run(
                List.of(
                        "create table event (day int) partition by list (day)",
                        "do $$ begin for n in 1..1000 loop execute format('create table event_%s partition of event for values in (%s)', n, n); end loop; end $$"));

        try (var sales = start("sales", ALWAYS)) {
            assertFollow("sales.role", sales);
            assertThat(triggers()).hasSize(2);
        }
    }
}
