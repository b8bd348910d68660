package io.concord.it.hibernate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.cache.codec.Codecs;
import io.concord.cache.codec.filter.MethodClasses;
import io.concord.cache.codec.filter.SerialSettings;
import io.concord.cache.codec.values.ValueCodec;
import io.concord.it.BesideSharedCluster;
import jakarta.persistence.Basic;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.hibernate.Hibernate;
import org.hibernate.LazyInitializationException;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.hibernate.engine.spi.PersistentAttributeInterceptable;
import org.hibernate.engine.spi.PersistentAttributeInterceptor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Entities of a real Hibernate as the values of a cache. */
@BesideSharedCluster
@SuppressWarnings({"NullAway", "serial"}) // Hibernate sets the fields.
class CachedEntitiesIT {
    private static final ValueCodec<Object> CODEC = new Codecs(
                    CachedEntitiesIT.class.getClassLoader(),
                    SerialSettings.defaults().withFilter("io.concord.it.**"))
            .values(Object.class);
    private static SessionFactory sessions;

    @Entity(name = "Team")
    static class Team {
        @Id
        long id = 1;

        @OneToMany(mappedBy = "team")
        List<Player> players = new ArrayList<>();

        @ElementCollection(fetch = FetchType.EAGER)
        Map<String, Integer> scores = new HashMap<>(Map.of("Oslo", 3));

        @ElementCollection
        Set<String> colors = new HashSet<>(Set.of("red"));

        public long getId() {
            return id;
        }

        public List<Player> getPlayers() {
            return players;
        }
    }

    @Entity(name = "Seat")
    static class Seat implements Serializable {
        @Id
        long block;

        @Id
        long place;
    }

    @Entity(name = "Player")
    static class Player implements Serializable {
        @Id
        long id = 1;

        @ManyToOne(fetch = FetchType.LAZY)
        Team team;

        @ElementCollection(fetch = FetchType.EAGER)
        SortedSet<String> names = new TreeSet<>(Set.of("alice"));
    }

    /** Has the interface that bytecode enhancement adds. */
    @Entity(name = "Report")
    static class Report implements Serializable, PersistentAttributeInterceptable {
        @Id
        long id = 1;

        @Basic(fetch = FetchType.LAZY)
        @SuppressWarnings("unused")
        private String text;

        private transient PersistentAttributeInterceptor interceptor;

        @Override
        public PersistentAttributeInterceptor $$_hibernate_getInterceptor() {
            return interceptor;
        }

        @Override
        public void $$_hibernate_setInterceptor(PersistentAttributeInterceptor interceptor) {
            this.interceptor = interceptor;
        }
    }

    @BeforeAll
    static void createTeam() {
        sessions = new Configuration()
                .addAnnotatedClass(Team.class)
                .addAnnotatedClass(Player.class)
                .addAnnotatedClass(Report.class)
                .addAnnotatedClass(Seat.class)
                .setProperty("hibernate.connection.url", "jdbc:h2:mem:teams")
                .setProperty("hibernate.hbm2ddl.auto", "create")
                .setProperty("hibernate.cache.use_second_level_cache", false)
                .setProperty("hibernate.cache.use_query_cache", false)
                .buildSessionFactory();
        sessions.inTransaction(session -> {
            var player = new Player();
            player.team = new Team();
            session.persist(player.team);
            session.persist(player);
            session.persist(new Report());
        });
    }

    @AfterAll
    static void close() {
        sessions.close();
    }

    @Test
    void with_the_classes_of_hibernate_allowed_a_result_keeps_its_lazy_parts_unloaded() {
        var codec = new Codecs(
                        getClass().getClassLoader(), SerialSettings.defaults().withFilter("*"))
                .values(Object.class);

        sessions.inSession(session -> {
            var player = session.find(Player.class, 1L);
            codec.encodeResult(Set.of(player, "alice"), Object.class);
            assertThat(Hibernate.isInitialized(player.team)).isFalse();

            var team = Hibernate.unproxy(player.team, Team.class);
            codec.encodeResult(Set.of(player, "alice"), Object.class);
            assertThat(Hibernate.isInitialized(team.players)).isFalse();
        });
    }

    @Test
    void loaded_collections_and_proxies_come_back_without_hibernate_and_can_be_merged() {
        var stored = sessions.fromSession(session -> {
            var player = session.find(Player.class, 1L);
            Hibernate.initialize(Hibernate.unproxy(player.team, Team.class).players);
            Hibernate.initialize(Hibernate.unproxy(player.team, Team.class).colors);
            return CODEC.encodeResult(player, Player.class);
        });

        var player = (Player) CODEC.decodeResult(stored, Player.class);

        assertThat(player.names).isInstanceOf(TreeSet.class).containsExactly("alice");
        assertThat(player.team.players).containsExactly(player);
        assertThat(player.team.scores).isEqualTo(Map.of("Oslo", 3));
        sessions.inTransaction(
                session -> assertThat(session.merge(player.team).players).hasSize(1));
    }

    @Test
    void with_the_shared_preset_a_lazy_collection_stays_lazy_and_a_merge_keeps_its_rows() {
        var stored = sessions.fromSession(session -> {
            var team = session.find(Team.class, 1L);
            var value = shared().encodeResult(List.of(team, Collections.unmodifiableSet(team.colors)), List.class);
            assertThat(Hibernate.isInitialized(team.colors) || Hibernate.isInitialized(team.players))
                    .isFalse();
            return value;
        });

        var team = (Team) ((List<?>) shared().decodeResult(stored, List.class)).get(0);
        sessions.inTransaction(session -> session.merge(team));

        assertThatThrownBy(team.players::size).isInstanceOf(LazyInitializationException.class);
        assertThat(team.scores).isInstanceOf(HashMap.class).containsKey("Oslo");
        sessions.inSession(
                session -> assertThat(session.find(Team.class, 1L).colors).containsExactly("red"));
    }

    @Test
    void with_the_shared_preset_a_lazy_reference_keeps_its_id() {
        var stored = sessions.fromSession(session -> {
            var player = session.find(Player.class, 1L);
            var value = shared().encodeResult(player, Player.class);
            assertThat(Hibernate.isInitialized(player.team)).isFalse();
            return value;
        });

        var player = (Player) shared().decodePut(stored, Player.class);

        assertThat(player.team.getId()).isEqualTo(1);
        assertThatThrownBy(player.team::getPlayers).isInstanceOf(LazyInitializationException.class);
        sessions.inTransaction(
                session -> assertThat(session.merge(player).team.getPlayers()).hasSize(1));
    }

    @Test
    void the_shared_preset_refuses_a_lazy_field_and_a_reference_with_several_ids() {
        sessions.inSession(session -> {
            assertThatThrownBy(() -> shared().encode(session.find(Report.class, 1L)))
                    .hasMessageContaining("Report.text is not loaded; fetch it");
            assertThatThrownBy(() -> shared().encode(session.getReference(Seat.class, new Seat())))
                    .hasMessageContaining("Seat is not loaded; fetch it");
        });
    }

    private static ValueCodec<Object> shared() {
        var classes = new MethodClasses();
        classes.declare(() -> List.of(Team.class, Report.class, Seat.class));
        return new Codecs(CachedEntitiesIT.class.getClassLoader(), SerialSettings.defaults())
                .allowing(classes, () -> true)
                .values(Object.class);
    }

    @Test
    void a_lazy_collection_is_refused_and_not_loaded() {
        sessions.inSession(session -> {
            var team = session.find(Team.class, 1L);

            assertThatThrownBy(() -> CODEC.encode(team)).hasMessageContaining("Team.colors is not loaded");
            assertThatThrownBy(() -> CODEC.encode(Collections.unmodifiableList(team.players)))
                    .hasMessageContaining("not loaded");
            assertThat(Hibernate.isInitialized(team.players)).isFalse();
        });
    }

    @Test
    void a_lazy_reference_is_refused_and_not_loaded() {
        sessions.inSession(session -> {
            var player = session.find(Player.class, 1L);

            assertThatThrownBy(() -> CODEC.encode(player)).hasMessageContaining("Team is not loaded");
            assertThat(Hibernate.isInitialized(player.team)).isFalse();
        });
    }

    @Test
    void an_enhanced_entity_is_refused_until_it_is_loaded() {
        assertThatThrownBy(() -> sessions.inSession(session -> CODEC.encode(session.getReference(Report.class, 1L))))
                .hasMessageContaining("Report is not loaded");
        assertThatThrownBy(() -> sessions.inSession(session -> CODEC.encode(session.find(Report.class, 1L))))
                .hasMessageContaining("Report.text is not loaded");
        assertThat(CODEC.decode(CODEC.encode(new Report()))).isInstanceOf(Report.class);
    }
}
