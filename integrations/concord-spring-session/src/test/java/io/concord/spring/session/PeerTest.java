package io.concord.spring.session;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.session.FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME;

import io.concord.client.Concord;
import io.concord.embedded.ConcordTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;
import org.springframework.session.jdbc.JdbcIndexedSessionRepository;
import org.springframework.transaction.support.TransactionOperations;

/** Runs the same requests on Spring Session JDBC and on both repositories of Concord. */
@ConcordTest
class PeerTest {
    static EmbeddedDatabase database() {
        return new EmbeddedDatabaseBuilder()
                .generateUniqueName(true)
                .setType(EmbeddedDatabaseType.H2)
                .addScript("org/springframework/session/jdbc/schema-h2.sql")
                .build();
    }

    @Nested
    class Jdbc extends Contract {
        private final EmbeddedDatabase database = database();

        @Override
        FindByIndexNameSessionRepository<?> repository(Concord unused) {
            return new JdbcIndexedSessionRepository(
                    new JdbcTemplate(database), TransactionOperations.withoutTransaction());
        }

        @AfterEach
        void close() {
            database.shutdown();
        }
    }

    @Nested
    class Blocking extends Contract {
        @Override
        FindByIndexNameSessionRepository<?> repository(Concord concord) {
            return new ConcordSessionRepository(concord, event -> {});
        }
    }

    @Nested
    class Reactive extends Contract {
        @Override
        FindByIndexNameSessionRepository<?> repository(Concord concord) {
            return new Waiting(new ConcordReactiveSessionRepository(concord, event -> {}));
        }
    }

    private record Waiting(ConcordReactiveSessionRepository reactive)
            implements FindByIndexNameSessionRepository<ConcordSession> {
        @Override
        public ConcordSession createSession() {
            return requireNonNull(reactive.createSession().block());
        }

        @Override
        public void save(ConcordSession session) {
            reactive.save(session).block();
        }

        @Override
        public @Nullable ConcordSession findById(String id) {
            return reactive.findById(id).block();
        }

        @Override
        public void deleteById(String id) {
            reactive.deleteById(id).block();
        }

        @Override
        public Map<String, ConcordSession> findByIndexNameAndIndexValue(String name, String value) {
            return requireNonNull(
                    reactive.findByIndexNameAndIndexValue(name, value).block());
        }
    }

    abstract static class Contract {
        private FindByIndexNameSessionRepository<Session> sessions;
        private String id;

        abstract FindByIndexNameSessionRepository<?> repository(Concord concord);

        @BeforeEach
        @SuppressWarnings("unchecked")
        void saveASession(Concord concord) {
            sessions = (FindByIndexNameSessionRepository<Session>) repository(concord);
            var session = sessions.createSession();
            session.setAttribute("cart", new ArrayList<>(List.of("tea")));
            session.setAttribute(PRINCIPAL_NAME_INDEX_NAME, "alice");
            sessions.save(session);
            id = session.getId();
        }

        private Session request() {
            return requireNonNull(sessions.findById(id));
        }

        private void anotherRequestSets(String name, Object value) {
            var other = request();
            other.setAttribute(name, value);
            sessions.save(other);
        }

        private @Nullable Object stored(String name) {
            return request().getAttribute(name);
        }

        /** Spring does this for a session-scoped bean, and saves once for the response and once at the end. */
        @Test
        void a_bean_that_is_changed_in_place_survives_the_change_of_another_attribute() {
            var adding = request();
            List<String> cart = adding.getRequiredAttribute("cart");
            cart.add("milk");
            anotherRequestSets("theme", "dark");
            adding.setLastAccessedTime(adding.getLastAccessedTime().plusSeconds(1));

            sessions.save(adding);
            cart.add("bread");
            assertThat(adding.<Object>getAttribute("cart")).isSameAs(cart);
            adding.setAttribute("cart", cart);
            sessions.save(adding);

            assertThat(stored("cart")).isEqualTo(List.of("tea", "milk", "bread"));
            assertThat(stored("theme")).isEqualTo("dark");
        }

        @Test
        void a_request_that_reads_an_attribute_does_not_write_it_back() {
            var reading = request();
            assertThat(reading.<Object>getAttribute("cart")).isEqualTo(List.of("tea"));
            anotherRequestSets("cart", List.of("milk"));

            reading.setAttribute("theme", "dark");
            sessions.save(reading);

            assertThat(stored("cart")).isEqualTo(List.of("milk"));
        }

        @Test
        void a_removal_survives_the_change_of_another_attribute() {
            var first = request();
            var second = request();
            assertThat(second.<Object>getAttribute("cart")).isNotNull();
            anotherRequestSets("theme", "dark");

            first.removeAttribute("cart");
            sessions.save(first);
            second.setAttribute("visits", 1);
            sessions.save(second);

            assertThat(request().getAttributeNames())
                    .containsExactlyInAnyOrder("theme", "visits", PRINCIPAL_NAME_INDEX_NAME);
        }

        @Test
        void the_removal_of_a_missing_attribute_leaves_that_of_another_request() {
            var cleaning = request();
            cleaning.removeAttribute("theme");
            anotherRequestSets("theme", "dark");

            sessions.save(cleaning);

            assertThat(stored("theme")).isEqualTo("dark");
        }

        @Test
        void the_last_save_wins_also_if_it_sets_the_value_that_it_had() {
            var last = request();
            last.setAttribute("theme", "dark");
            sessions.save(last);
            anotherRequestSets("theme", "light");

            last.setAttribute("theme", "dark");
            sessions.save(last);

            assertThat(stored("theme")).isEqualTo("dark");
        }

        @Test
        void a_new_id_keeps_the_changes_of_both_requests() {
            var login = request();
            anotherRequestSets("theme", "dark");
            var before = id;

            id = login.changeSessionId();
            login.setAttribute("visits", 1);
            sessions.save(login);

            assertThat(sessions.findById(before)).isNull();
            assertThat(request().getAttributeNames()).contains("cart", "theme", "visits");
            assertThat(sessions.findByPrincipalName("alice")).containsOnlyKeys(id);
        }

        @Test
        void the_second_of_two_simultaneous_logins_has_the_attributes() {
            var first = request();
            var second = request();
            first.changeSessionId();
            sessions.save(first);

            id = second.changeSessionId();
            second.setAttribute("visits", 1);
            sessions.save(second);

            assertThat(stored("cart")).isEqualTo(List.of("tea"));
            assertThat(stored("visits")).isEqualTo(1);
        }

        @Test
        void a_new_id_does_not_bring_back_a_deleted_session() {
            var login = request();
            sessions.deleteById(id);

            login.changeSessionId();
            sessions.save(login);

            assertThat(sessions.findById(login.getId())).isNull();
            assertThat(sessions.findByPrincipalName("alice")).isEmpty();
        }

        @Test
        void a_session_keeps_its_own_interval() {
            var session = request();
            session.setMaxInactiveInterval(Duration.ofHours(8));
            sessions.save(session);

            assertThat(request().getMaxInactiveInterval()).isEqualTo(Duration.ofHours(8));
        }
    }
}
