package io.concord.it.hibernate;

import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderColumn;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.hibernate.Hibernate;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;

/** A database of entities with lazy parts, and with each usual kind of {@code equals}. Each class has the ids 1 and 2. */
@SuppressWarnings({"NullAway", "serial"}) // Hibernate sets the fields.
public final class Purchases implements AutoCloseable {
    /** The entities that are equal across sessions. */
    public static final List<Class<? extends Row>> WITH_EQUALS =
            List.of(Purchase.class, Customer.class, Basket.class, Voucher.class, Ticket.class, Article.class);

    /** The entities that can be keys of shared values. */
    public static final List<Class<? extends Row>> SHAREABLE =
            List.of(Basket.class, Voucher.class, Ticket.class, Article.class);

    final SessionFactory sessions = new Configuration()
            .addAnnotatedClass(Purchase.class)
            .addAnnotatedClass(Line.class)
            .addAnnotatedClass(Customer.class)
            .addAnnotatedClass(Basket.class)
            .addAnnotatedClass(Voucher.class)
            .addAnnotatedClass(Ticket.class)
            .addAnnotatedClass(Article.class)
            .setProperty("hibernate.connection.url", "jdbc:h2:mem:" + UUID.randomUUID())
            .setProperty("hibernate.hbm2ddl.auto", "create")
            .setProperty("hibernate.generate_statistics", true)
            .setProperty("hibernate.session.events.log", false)
            // A load through a detached entity then counts as a statement, too.
            .setProperty("hibernate.enable_lazy_load_no_trans", true)
            .setProperty("hibernate.cache.use_second_level_cache", false)
            .setProperty("hibernate.cache.use_query_cache", false)
            .buildSessionFactory();

    /** An entity. */
    public interface Row {
        List<Object> lazyParts();
    }

    /** How much of an entity is loaded. */
    public enum State {
        LAZY,
        LOADED,
        PROXY,
        DETACHED
    }

    /** Has a cycle. */
    @Entity(name = "Purchase")
    static class Purchase implements Row, Serializable {
        @Id
        @GeneratedValue
        Long id;

        int total;

        @ManyToOne(fetch = FetchType.LAZY)
        Customer recipient;

        @OneToMany(mappedBy = "purchase")
        List<Line> lines = new ArrayList<>();

        void sumUp(int discount) {
            total = lines.stream().mapToInt(line -> line.amount).sum() - discount;
        }

        public Long getId() {
            return id;
        }

        @Override
        public List<Object> lazyParts() {
            return List.of(recipient, lines);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Purchase purchase && Objects.equals(id, purchase.getId());
        }

        @Override
        public int hashCode() {
            return Objects.hashCode(id);
        }
    }

    /** Equals only itself. */
    @Entity(name = "Line")
    static class Line implements Row, Serializable {
        @Id
        @GeneratedValue
        Long id;

        int amount = 90;

        @ManyToOne(fetch = FetchType.LAZY)
        Purchase purchase;

        @Override
        public List<Object> lazyParts() {
            return List.of(purchase);
        }
    }

    /** Has each kind of collection. */
    @Entity(name = "Customer")
    static class Customer implements Row, Serializable {
        @Id
        @GeneratedValue
        Long id;

        @ElementCollection
        Set<String> roles = new HashSet<>(Set.of("buyer"));

        @ElementCollection
        @OrderColumn
        List<String> cities = new ArrayList<>(List.of("Oslo"));

        @ElementCollection
        Map<String, Integer> points = new HashMap<>(Map.of("tea", 3));

        public Long getId() {
            return id;
        }

        @Override
        public List<Object> lazyParts() {
            return List.of(roles, cities, points);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Customer customer && Objects.equals(id, customer.getId());
        }

        @Override
        public int hashCode() {
            return Objects.hashCode(id);
        }
    }

    /** Is not serializable, so a shared cache names it by its id. */
    @MappedSuperclass
    abstract static class Owned implements Row {
        @Id
        @GeneratedValue
        Long id;

        @ManyToOne(fetch = FetchType.LAZY)
        Customer owner;

        @ManyToOne
        Article article;

        @ElementCollection
        List<String> notes = new ArrayList<>(List.of("gift"));

        public Long getId() {
            return id;
        }

        @Override
        public List<Object> lazyParts() {
            return List.of(owner, notes);
        }
    }

    @Entity(name = "Basket")
    static class Basket extends Owned {
        @Override
        public boolean equals(Object other) {
            return other instanceof Basket basket && Objects.equals(id, basket.getId());
        }

        @Override
        public int hashCode() {
            return Objects.hashCode(id);
        }
    }

    /** Its final methods load no proxy. */
    @Entity(name = "Voucher")
    static class Voucher extends Owned {
        @Override
        public final boolean equals(Object other) {
            return other instanceof Voucher voucher && Objects.equals(getId(), voucher.getId());
        }

        @Override
        public final int hashCode() {
            return Objects.hashCode(getId());
        }
    }

    /** Like {@link Voucher}, but is mapped by its getter. */
    @Entity(name = "Ticket")
    static class Ticket implements Row {
        private Long number;

        @Id
        @GeneratedValue
        public Long getSerial() {
            return number;
        }

        void setSerial(Long serial) {
            number = serial;
        }

        @Override
        public List<Object> lazyParts() {
            return List.of();
        }

        @Override
        public final boolean equals(Object other) {
            return other instanceof Ticket ticket && Objects.equals(getSerial(), ticket.getSerial());
        }

        @Override
        public final int hashCode() {
            return Objects.hashCode(getSerial());
        }
    }

    /** Compares all fields, as Lombok's {@code @Data} does. So every cache loads its labels. */
    @Entity(name = "Article")
    static class Article implements Row, Serializable {
        @Id
        @GeneratedValue
        Long id;

        @ElementCollection
        Set<String> labels = new HashSet<>(Set.of("green"));

        public Long getId() {
            return id;
        }

        @Override
        public List<Object> lazyParts() {
            return List.of(labels);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Article article
                    && labels.equals(article.lazyParts().get(0))
                    && Objects.equals(id, article.getId());
        }

        @Override
        public int hashCode() {
            return Objects.hash(id, labels);
        }
    }

    public Purchases() {
        sessions.inTransaction(Purchases::addOneOfEach);
        sessions.inTransaction(Purchases::addOneOfEach);
    }

    private static void addOneOfEach(Session session) {
        var article = new Article();
        var line = new Line();
        line.purchase = new Purchase();
        line.purchase.recipient = new Customer();
        List.of(new Ticket(), article, line.purchase.recipient, line.purchase, line)
                .forEach(session::persist);
        for (var owned : List.of(new Basket(), new Voucher())) {
            owned.owner = line.purchase.recipient;
            owned.article = article;
            session.persist(owned);
        }
    }

    /** Uses an entity in a new session. */
    public <T> T with(Class<? extends Row> type, long id, State state, Function<Row, T> use) {
        return sessions.fromSession(session -> {
            Row row = state == State.PROXY ? session.getReference(type, id) : session.find(type, id);
            if (state == State.LOADED) {
                row.lazyParts().forEach(Hibernate::initialize);
            } else if (state == State.DETACHED) {
                session.clear();
            }
            return use.apply(row);
        });
    }

    long statementsOf(Runnable work) {
        long before = sessions.getStatistics().getPrepareStatementCount();
        work.run();
        return sessions.getStatistics().getPrepareStatementCount() - before;
    }

    @Override
    public void close() {
        sessions.close();
    }
}
