package io.concord.jdbc;

import jakarta.persistence.EntityManagerFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.hibernate.Hibernate;
import org.hibernate.HibernateException;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.EntityHolder;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.engine.spi.Status;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.LoadEventListener;
import org.hibernate.metamodel.MappingMetamodel;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.function.SingletonSupplier;

/**
 * Looks into Hibernate's sessions of the current thread. A load depends on all followed tables in them. Another table in them counts
 * only if the mapping leads there from an entity that the load has used. Loaded only if Hibernate and spring-orm are present.
 */
final class HibernateSessions implements Sessions {
    private final Database database;
    private final EntityGraph graph = new EntityGraph();

    /** For each entity and collection, a query that reads its tables. */
    private final Map<Object, String> queries = new HashMap<>();

    /** For each entity, a query that reads all tables that its change can write: also those of its collections. */
    private final Map<EntityPersister, String> writtenQueries = new HashMap<>();

    private boolean loadsWithoutSession;

    private HibernateSessions(Database database) {
        this.database = database;
    }

    /** @throws CannotFollowException if Hibernate has a cache of its own */
    static Sessions of(ListableBeanFactory beans, Follower follower) {
        var sessions = new HibernateSessions(follower.database);
        beans.getBeansOfType(EntityManagerFactory.class)
                .values()
                .forEach(factory -> sessions.add(factory.unwrap(SessionFactoryImplementor.class), follower));
        return sessions;
    }

    private void add(SessionFactoryImplementor factory, Follower follower) {
        var cached = new TreeSet<>(factory.getCache().getCacheRegionNames());
        if (!cached.isEmpty() || factory.getSessionFactoryOptions().isQueryCacheEnabled()) {
            throw new CannotFollowException(
                    "Hibernate's second-level cache " + cached + " would answer loads without SQL",
                    "Set hibernate.cache.use_second_level_cache and hibernate.cache.use_query_cache to false");
        }
        loadsWithoutSession |= factory.getSessionFactoryOptions().isInitializeLazyStateOutsideTransactionsEnabled();
        graph.add(((EntityManagerFactory) factory).getMetamodel());
        addQueries(factory.getMappingMetamodel());
        LoadEventListener listener = (event, type) -> {
            var load = follower.recording();
            if (load != null && event.getEntityClassName() != null) {
                load.entities.add(event.getEntityClassName());
            }
        };
        factory.getEventEngine()
                .getListenerRegistry()
                .getEventListenerGroup(EventType.LOAD)
                .appendListener(listener);
    }

    private void addQueries(MappingMetamodel model) {
        var ofCollections = new HashMap<String, String>();
        model.forEachCollectionDescriptor(collection -> {
            var tables = String.join(", ", collection.getCollectionSpaces());
            queries.put(collection, "select 1 from " + tables);
            ofCollections.merge(
                    collection.getOwnerEntityPersister().getRootEntityName(), ", " + tables, String::concat);
        });
        model.forEachEntityDescriptor(entity -> {
            var query = "select 1 from " + String.join(", ", (String[]) entity.getQuerySpaces());
            queries.put(entity, query);
            writtenQueries.put(entity, query + ofCollections.getOrDefault(entity.getRootEntityName(), ""));
        });
    }

    /** The session factory of a parent context is unknown. */
    private Effect effectOf(Map<?, String> known, Object persister) {
        return database.catalog().effectOf(known.getOrDefault(persister, "call unknown"));
    }

    private static List<SessionImplementor> open() {
        var sessions = new ArrayList<SessionImplementor>(1);
        Sessions.bound(EntityManagerHolder.class).forEach(holder -> {
            try {
                sessions.add(holder.getEntityManager().unwrap(SessionImplementor.class));
            } catch (IllegalStateException closedOrStateless) {
                // It has no entities.
            }
        });
        return sessions;
    }

    /** Returns the entities and loaded collections in a session by their persisters, each with the name of its entity. */
    private static Map<Object, String> contents(SessionImplementor session) {
        var context = session.getPersistenceContextInternal();
        var found = new HashMap<Object, String>();
        entities(session).stream()
                .filter(holder -> holder.getEntity() != null)
                .forEach(holder ->
                        found.put(holder.getDescriptor(), holder.getDescriptor().getEntityName()));
        context.forEachCollectionEntry(
                (collection, entry) -> {
                    var persister = entry.getLoadedPersister();
                    if (persister != null && collection.wasInitialized()) {
                        found.put(persister, persister.getOwnerEntityPersister().getEntityName());
                    }
                },
                false);
        return found;
    }

    private static Collection<EntityHolder> entities(SessionImplementor session) {
        var holders = session.getPersistenceContextInternal().getEntityHoldersByKey();
        return holders == null ? List.of() : holders.values();
    }

    /** Returns the name of a changed entity or collection that concerns these tables; empty if there is none. Each hit can ask. */
    private String dirty(SessionImplementor session, Set<String> tables) {
        var context = session.getPersistenceContextInternal();
        EntityPersister unconcerned = null;
        for (var holder : entities(session)) {
            var persister = holder.getDescriptor();
            var entity = holder.getEntity();
            if (entity == null || persister == unconcerned) {
                continue;
            }
            if (Collections.disjoint(effectOf(writtenQueries, persister).reads(), tables)) {
                unconcerned = persister;
            } else if (isDirty(entity, context.getEntry(entity), session)) {
                return persister.getEntityName();
            }
        }
        var roles = new ArrayList<String>(0);
        context.forEachCollectionEntry(
                (collection, entry) -> {
                    var persister = collection.isDirty() ? entry.getLoadedPersister() : null;
                    if (persister != null
                            && !Collections.disjoint(
                                    effectOf(queries, persister).reads(), tables)) {
                        roles.add(persister.getRole());
                    }
                },
                false);
        return roles.isEmpty() ? "" : roles.get(0);
    }

    /** The session's own test would cascade, and call the application's listeners. */
    private static boolean isDirty(Object entity, @Nullable EntityEntry entry, SessionImplementor session) {
        if (entry == null) {
            return false;
        }
        if (entry.getStatus() != Status.MANAGED || entry.getLoadedState() == null) {
            return entry.getStatus() == Status.DELETED;
        }
        var persister = entry.getPersister();
        try {
            return !entry.isExistsInDatabase()
                    || persister.findDirty(persister.getValues(entity), entry.getLoadedState(), entity, session)
                            != null;
        } catch (HibernateException refersToANewEntity) {
            return true;
        }
    }

    private static boolean isWriting() {
        return TransactionSynchronizationManager.isActualTransactionActive()
                && !TransactionSynchronizationManager.isCurrentTransactionReadOnly();
    }

    @Override
    public boolean hasUnflushed(Set<String> tables) {
        return isWriting()
                && open().stream().anyMatch(session -> !dirty(session, tables).isEmpty());
    }

    @Override
    public BooleanSupplier end(Recording load, @Nullable Object result) {
        var sessions = open();
        sessions.forEach(session -> addContents(session, load));
        for (var session : sessions) {
            var dirty = dirty(session, load.tables);
            if (!dirty.isEmpty() && isWriting()) {
                load.discard();
            } else if (!dirty.isEmpty()) {
                load.doubt(
                        dirty
                                + " differs from the database in Hibernate's session. If no code has changed it, an attribute lacks equals");
            }
        }
        var lazy = sessions.isEmpty() && !loadsWithoutSession
                ? List.of()
                : LazyParts.of(result, load, part -> !Hibernate.isInitialized(part), Hibernate::unproxy);
        return lazy.isEmpty() ? NEVER : () -> lazy.stream().anyMatch(Hibernate::isInitialized);
    }

    private void addContents(SessionImplementor session, Recording load) {
        var followed = new HashSet<String>();
        var reached = SingletonSupplier.of(() -> graph.reachedFrom(usedEntities(load)));
        contents(session).forEach((persister, entity) -> {
            var effect = effectOf(queries, persister);
            followed.addAll(effect.reads());
            if (!effect.obstacle().isEmpty() && reached.obtain().contains(entity)) {
                load.doubt("it may have taken " + entity + " from Hibernate's session, and so " + effect.obstacle());
            }
        });
        load.tables.addAll(followed);
    }

    private Set<String> usedEntities(Recording load) {
        var used = new HashSet<>(load.entities);
        writtenQueries.keySet().stream()
                .filter(entity ->
                        !Collections.disjoint(effectOf(queries, entity).reads(), load.tables))
                .forEach(entity -> used.add(entity.getEntityName()));
        return used;
    }
}
