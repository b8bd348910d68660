package io.concord.jcache.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.concord.cache.objects.HeapSize;
import io.concord.cache.objects.ValueDigest;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Tuple;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.jpa.repository.support.JpaRepositoryFactory;
import org.springframework.data.projection.SpelAwareProxyProjectionFactory;
import org.springframework.data.repository.Repository;

/** The digest and the size of the projections that a real repository returns. */
class ProjectionsTest {
    private static final SessionFactory DATABASE = new Configuration()
            .addAnnotatedClass(Book.class)
            .setProperty("hibernate.connection.url", "jdbc:h2:mem:projections")
            .setProperty("hibernate.hbm2ddl.auto", "create-drop")
            .setProperty("hibernate.cache.use_second_level_cache", "false")
            .buildSessionFactory();

    @Entity(name = "Book")
    static class Book {
        @Id
        long id;

        String title = "";
        int stock;

        @ManyToOne
        @Nullable Book sequel;
    }

    interface Title {
        String getTitle();
    }

    interface Series extends Title {
        Optional<Series> getSequel();
    }

    interface Label {
        @Value("#{target.id + ' ' + target.title}")
        String getLabel();
    }

    interface Books extends Repository<Book, Long> {
        <T> T findBy(Class<T> view);

        @Query("select b from Book b")
        Series ofEntity();

        @Query(value = "select title from Book", nativeQuery = true)
        List<Title> ofSql();

        @Query("select b.title as title from Book b")
        List<Map<String, Object>> maps();

        @Query("select b.id, b.title from Book b")
        List<Tuple> tuples();
    }

    @AfterAll
    static void close() {
        DATABASE.close();
    }

    private static List<Object> projections(String title, int stock) {
        DATABASE.inTransaction(session -> session.createNativeMutationQuery(
                        "merge into Book (id, title, stock, sequel_id) values (1, ?1, ?2, 1)")
                .setParameter(1, title)
                .setParameter(2, stock)
                .executeUpdate());
        return DATABASE.fromSession(session -> {
            var books = new JpaRepositoryFactory(session).getRepository(Books.class);
            return List.of(
                    books.findBy(Title.class),
                    books.findBy(Series.class),
                    books.findBy(Label.class),
                    books.ofEntity(),
                    books.ofSql(),
                    books.maps(),
                    books.tuples(),
                    new SpelAwareProxyProjectionFactory()
                            .createProjection(Title.class, Map.of("title", title, "stock", stock)));
        });
    }

    private static Set<String> differences(Object one, Object other) {
        return ValueDigest.ofData(one).differences(ValueDigest.ofData(other));
    }

    private static long size(Object value) {
        return HeapSize.of(1, value, Long.MAX_VALUE, unknown -> fail("the size of a %s is unknown", unknown));
    }

    @Test
    void only_a_field_that_the_projection_shows_is_a_difference() {
        assertThat(projections("Emma", 1))
                .zipSatisfy(
                        projections("Emma", 2),
                        (old, fresh) -> assertThat(differences(old, fresh)).isEmpty())
                .zipSatisfy(
                        projections("Dune", 1),
                        (old, fresh) -> assertThat(differences(old, fresh))
                                .isNotEmpty()
                                .allMatch(path -> path.matches("(?i)result.*[.](title|#1)")));
    }

    @Test
    void projections_of_the_same_data_have_one_digest() {
        Function<Object, Long> digest = value -> ValueDigest.ofAll(value).with("key");

        assertThat(projections("Emma", 1))
                .allMatch(value -> ValueDigest.ofAll(value).obstacle().isEmpty())
                .map(digest)
                .isEqualTo(projections("Emma", 1).stream().map(digest).toList())
                .doesNotContainAnyElementsOf(
                        projections("Dune", 1).stream().map(digest).toList());
    }

    @Test
    void the_size_counts_the_data_and_not_the_mapping() {
        assertThat(projections("", 1))
                .allMatch(value -> size(value) < 2_000)
                .zipSatisfy(
                        projections("x".repeat(200), 1),
                        (small, large) -> assertThat(size(large) - size(small)).isBetween(200L, 400L));
    }
}
