package io.concord.it.hibernate;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.ConcordTest;
import io.concord.jcache.ConcordCachingProvider;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A persistence unit that names the region factory, but caches no entity yet, works as without a cache. */
@ConcordTest
class NoRegionTest {
    @Entity(name = "Note")
    static class Note {
        @Id
        int id = 1;
    }

    static Stream<Named<Consumer<Session>>> deletions() {
        return Stream.of(
                Named.of("a loaded entity", session -> session.remove(session.find(Note.class, 1))),
                Named.of("a detached entity", session -> session.remove(new Note())),
                Named.of("a merged entity", session -> session.remove(session.merge(new Note()))),
                Named.of("a reference", session -> session.remove(session.getReference(Note.class, 1))),
                Named.of(
                        "HQL",
                        session ->
                                session.createMutationQuery("delete from Note").executeUpdate()),
                Named.of(
                        "SQL",
                        session -> session.createNativeMutationQuery("delete from Note")
                                .executeUpdate()),
                Named.of(
                        "a cacheable query",
                        session -> session.remove(session.createSelectionQuery("from Note", Note.class)
                                .setCacheable(true)
                                .getSingleResult())),
                Named.of(
                        "a stateless session",
                        session -> session.getSessionFactory()
                                .inStatelessTransaction(stateless -> stateless.delete(new Note()))),
                Named.of("a session on the same connection", session -> {
                    try (var child = session.sessionWithOptions().connection().openSession()) {
                        child.remove(new Note());
                        child.flush();
                    }
                }));
    }

    @ParameterizedTest
    @MethodSource("deletions")
    void a_row_is_deleted_through(Consumer<Session> deletion) {
        try (var provider = new ConcordCachingProvider();
                var sessions = open(provider)) {
            sessions.inTransaction(session -> session.persist(new Note()));

            sessions.inTransaction(deletion);

            sessions.getCache().evictAllRegions();
            sessions.inSession(
                    session -> assertThat(session.find(Note.class, 1)).isNull());
        }
    }

    private static SessionFactory open(ConcordCachingProvider provider) {
        var hibernate = new Configuration()
                .addAnnotatedClass(Note.class)
                .setProperty("hibernate.connection.url", "jdbc:h2:mem:" + UUID.randomUUID())
                .setProperty("hibernate.hbm2ddl.auto", "create")
                .setProperty("hibernate.cache.region.factory_class", "jcache");
        hibernate.getProperties().put("hibernate.javax.cache.cache_manager", provider.getCacheManager());
        return hibernate.buildSessionFactory();
    }
}
