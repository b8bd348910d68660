package io.concord.it.hibernate;

import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.hibernate.Session;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.hibernate.annotations.NaturalId;
import org.hibernate.annotations.NaturalIdCache;
import org.jspecify.annotations.Nullable;

/** An entity with a mutable natural id, a collection of its own and an inverse one. No version protects it from lost updates. */
@Entity(name = "Wallet")
@NaturalIdCache
@Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
class Wallet {
    @Id
    int id;

    @NaturalId(mutable = true)
    String code = "";

    int balance;

    @Column(length = 2_000_000)
    @Nullable String note;

    @ElementCollection
    @Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
    Set<String> owners = new HashSet<>();

    @OneToMany(mappedBy = "wallet")
    @Cache(usage = CacheConcurrencyStrategy.READ_WRITE, region = "cards")
    Set<Card> cards = new HashSet<>();

    /** Shares its region with a collection. Hibernate inserts it before the flush, to get its id. */
    @Entity(name = "Card")
    @Cache(usage = CacheConcurrencyStrategy.READ_WRITE, region = "cards")
    static class Card {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        int id;

        int uses;

        @ManyToOne(fetch = FetchType.LAZY)
        @Nullable Wallet wallet;
    }

    Card addCard(Session session) {
        var card = new Card();
        card.wallet = this;
        session.persist(card);
        return card;
    }

    /** Reads a wallet through every kind of region. Each "absent" costs a statement, because Hibernate caches no absence. */
    // Justification: Hibernate 6 has no other way to load by natural id.
    @SuppressWarnings({"deprecation", "removal"})
    static String read(Session session, int id) {
        session.clear();
        var named = session.bySimpleNaturalId(Wallet.class).load("w" + id);
        var wallet = session.find(Wallet.class, id);
        var query = session.createSelectionQuery("select balance, size(cards) from Wallet where id = :id", List.class)
                .setParameter("id", id)
                .setCacheable(true);
        var nativeQuery = session.createNativeQuery("select balance from Wallet where id = :id", Integer.class)
                .setParameter("id", id)
                .addSynchronizedEntityClass(Wallet.class)
                .setCacheable(true);
        return "entity %s, natural id %s, query %s, native query %s"
                .formatted(
                        wallet == null
                                ? "absent"
                                : List.of(wallet.balance, new TreeSet<>(wallet.owners), wallet.cards.size()),
                        named == null ? "absent" : named.id,
                        query.list(),
                        nativeQuery.list());
    }
}
