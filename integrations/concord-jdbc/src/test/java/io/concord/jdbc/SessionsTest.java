package io.concord.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.EmbeddedConcord;
import io.concord.jdbc.Instance.Style;
import io.concord.jdbc.Shelves.Shelf;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Tuple;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.hibernate.Hibernate;
import org.hibernate.engine.spi.SessionImplementor;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.data.projection.SpelAwareProxyProjectionFactory;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.util.function.SingletonSupplier;

/** Data can reach a result before its load, from a session, or after its load, through a lazy part. */
@Tag("wide")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
// Justification: NullAway does not know JUnit's initializers for a whole class.
@SuppressWarnings("NullAway.Init")
@Tag("boot-3")
class SessionsTest {
    private static final String WIDTHS = "select width from shelf";
    private static final String SIGNS = "select text from sign";

    private Server database;
    private EmbeddedConcord store;
    private Instance shop;
    private EntityManager entities;
    private String key;

    public interface Signs {
        Set<String> getSigns();
    }

    @BeforeAll
    void start() throws Exception {
        database = new Server(Dialect.H2);
        database.run(Shelves.SCHEMA);
        store = EmbeddedConcord.start();
        shop = Instance.start(
                Instance.settings(store, database.url(), "shelf,sign,stock,unrelated"), List.of(Shelves.class));
        entities = SharedEntityManagerCreator.createSharedEntityManager(shop.bean(EntityManagerFactory.class));
    }

    @BeforeEach
    void awaitHits() {
        key = UUID.randomUUID().toString();
        shop.fill(WIDTHS);
        shop.fill(SIGNS);
    }

    @AfterAll
    void stop() throws IOException {
        shop.close();
        store.close();
        database.close();
    }

    private Shelf shelf() {
        return entities.find(Shelf.class, 1);
    }

    /** A load without SQL would not be cached anyway. */
    private Supplier<?> withSql(Supplier<?> part) {
        return () -> List.of(shop.loadOf("select 1").get(), part.get());
    }

    /** Repeats the whole transaction, because a transaction that is older than the last eviction stores nothing. */
    private void fillInTransaction(Runnable before, Supplier<?> load, Runnable after) {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> shop.inTransaction(status -> {
                    before.run();
                    shop.call(Style.PLAIN, key, load);
                    assertThat(hits()).isTrue();
                    after.run();
                }));
    }

    private boolean hits() {
        return shop.hits(Style.PLAIN, key, () -> "missed");
    }

    @Test
    void a_rollback_keeps_its_loads_only_if_the_transaction_wrote_nothing() {
        assertThat(keepsLoadAfter(() -> shop.sql().queryForList(SIGNS)))
                .as("a query")
                .isTrue();
        assertThat(keepsLoadAfter(() -> shop.sql().update("delete from unrelated")))
                .as("a statement")
                .isFalse();
        assertThat(keepsLoadAfter(() -> shelf().width++))
                .as("a change without a flush")
                .isFalse();
    }

    private boolean keepsLoadAfter(Runnable step) {
        var own = UUID.randomUUID().toString();
        var methods = shop.bean(Instance.Methods.class);
        await().until(() -> methods.unfollowed(key, Object::new)
                .equals(shop.cache("unfollowed").get(key, Object.class)));
        shop.inTransaction(status -> {
            methods.unfollowed(own, this::shelf);
            step.run();
            status.setRollbackOnly();
        });
        return shop.cache("unfollowed").get(own) != null;
    }

    private void assertFollows(String table) {
        shop.sql().update("delete from unrelated");
        assertThat(hits()).as("after a write to another table").isTrue();
        shop.sql().update("delete from " + table + " where 1 = 0");
        assertThat(hits()).as("after a write to " + table).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Shelves.WithFormula.class,
                Shelves.WithEmbeddedFormula.class,
                Shelves.WithSubselect.class,
                Shelves.WithRestriction.class,
                Shelves.WithJoinFormula.class,
                Shelves.WithTransformer.class,
                Shelves.WithOwnSelect.class,
                Shelves.WithAbsentPartner.class,
                Shelves.WithRestrictedCollection.class,
                Shelves.WithFilter.class
            })
    void an_entity_from_the_session_follows_the_sql_of_its_mapping(Class<?> type) {
        var load = withSql(() -> entities.find(type, 1));

        fillInTransaction(() -> entities.find(type, 1), load, () -> {});

        assertFollows("stock");
    }

    @ParameterizedTest
    @ValueSource(classes = {Shelves.WithUnlistedFormula.class, Shelves.WithClock.class})
    void an_entity_from_the_session_is_not_cached_if_its_formula_cannot_be_followed(Class<?> type) {
        shop.inTransaction(status -> {
            entities.find(type, 1);

            shop.assertNeverHits(Style.PLAIN, key, withSql(() -> entities.find(type, 1)));
        });
    }

    @Test
    void a_load_follows_an_entity_that_it_detaches() {
        var load = withSql(() -> {
            var shelf = shelf();
            entities.detach(shelf);
            return shelf;
        });

        fillInTransaction(this::shelf, load, () -> {});

        assertFollows("shelf");
    }

    @ParameterizedTest
    @ValueSource(strings = {"projection", "tuple", "future", "lambda"})
    void a_wrapped_entity_is_cached_until_a_caller_loads_its_collection(String wrapper) {
        var projections = new SpelAwareProxyProjectionFactory();
        projections.setBeanFactory(shop.context());
        Supplier<?> load = () -> switch (wrapper) {
            case "projection" -> projections.createProjection(Signs.class, shelf());
            case "tuple" ->
                entities.createQuery("select s, s.id from Shelf s", Tuple.class).getResultList();
            case "future" -> List.of(CompletableFuture.completedFuture(shelf()));
            default -> (Signs) shelf()::getSigns;
        };

        fillInTransaction(() -> {}, load, () -> Hibernate.initialize(shelf().getSigns()));

        assertThat(hits()).isFalse();
    }

    @Test
    void a_view_of_a_lazy_collection_follows_its_table() {
        fillInTransaction(() -> {}, () -> Collections.unmodifiableSet(shelf().getSigns()), () -> {});

        assertFollows("sign");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stream", "supplier", "query", "future", "lob"})
    void a_result_that_can_read_later_is_not_cached(String part) {
        var sql = shop.sql();
        Supplier<?> load = () -> switch (part) {
            case "stream" -> Stream.of(WIDTHS).map(sql::queryForList);
            case "supplier" -> SingletonSupplier.of(() -> sql.queryForList(WIDTHS));
            case "query" -> entities.createQuery("from Shelf", Shelf.class);
            case "future" -> new CompletableFuture<String>();
            default -> entities.find(Shelves.WithLob.class, 1);
        };

        shop.assertNeverHits(Style.PLAIN, key, withSql(load));
    }

    @Test
    void complete_data_is_cached_although_it_refers_to_its_connection() {
        var jooq = DSL.using(shop.bean(DataSource.class), SQLDialect.H2);

        shop.fill(
                Style.PLAIN,
                key,
                () -> List.of(
                        jooq.fetch(WIDTHS),
                        shop.sql().queryForRowSet(WIDTHS),
                        shop.sql().queryForList("select array[width] from shelf")));

        assertFollows("shelf");
    }

    @ParameterizedTest
    @ValueSource(strings = {"reference", "embedded", "read-only", "identity"})
    void a_transaction_sees_an_unflushed_change_that_leaves_the_columns_of_its_entities_alone(String change) {
        var query = change.equals("reference") ? WIDTHS : SIGNS;
        shop.inTransaction(status -> {
            status.setRollbackOnly();
            assertThat(shop.hits(query)).isTrue();

            switch (change) {
                case "reference" -> entities.remove(entities.getReference(Shelves.WithFormula.class, 2));
                case "identity" -> {
                    var visit = new Shelves.Visit();
                    visit.front.signs.add("new");
                    entities.persist(visit);
                }
                default -> {
                    entities.unwrap(SessionImplementor.class).setReadOnly(shelf(), change.equals("read-only"));
                    shelf().getSigns().add("new");
                }
            }

            assertThat(shop.hits(query)).isFalse();
        });
    }

    @Test
    void a_hit_sees_the_changed_entities_while_others_enter_and_leave_the_session() {
        var random = new Random(Long.getLong("random.seed", 1));
        shop.inTransaction(status -> {
            status.setRollbackOnly();
            var changed = new HashSet<Shelf>();
            for (int step = 0; step < 1_000; step++) {
                int id = 1 + random.nextInt(2);
                switch (random.nextInt(6)) {
                    case 0 -> entities.clear();
                    case 1 -> entities.detach(entities.find(Shelf.class, id));
                    case 2 -> entities.persist(stock(step));
                    case 3 -> {
                        var shelf = entities.find(Shelf.class, id);
                        shelf.width++;
                        changed.add(shelf);
                    }
                    default ->
                        assertThat(shop.hits(WIDTHS))
                                .as("step " + step)
                                .isEqualTo(changed.stream().noneMatch(entities::contains));
                }
            }
        });
    }

    /** Fails if a new version of Hibernate has renamed the private fields. */
    @Test
    void a_later_hit_does_not_list_the_whole_session_again() {
        shop.inTransaction(status -> {
            status.setRollbackOnly();
            var context = entities.unwrap(SessionImplementor.class).getPersistenceContextInternal();
            var known = new SessionEntities(context);
            entities.persist(stock(1));
            var types = known.types();

            // Hibernate reuses this array until the session changes, so a second listing would fail.
            Arrays.fill(context.reentrantSafeEntityEntries(), null);

            assertThat(known.types()).isEqualTo(types);
            entities.clear();
        });
    }

    private static Shelves.Stock stock(int id) {
        var stock = new Shelves.Stock();
        stock.id = id;
        return stock;
    }
}
