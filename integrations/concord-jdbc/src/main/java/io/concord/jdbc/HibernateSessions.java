package io.concord.jdbc;

import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Tuple;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.hibernate.Hibernate;
import org.hibernate.bytecode.enhance.spi.interceptor.BytecodeLazyAttributeInterceptor;
import org.hibernate.collection.spi.AbstractPersistentCollection;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.LoadEventListener;
import org.hibernate.proxy.HibernateProxy;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.function.SingletonSupplier;

/**
 * Looks into Hibernate's sessions of the current thread. A load depends on all followed tables that they have at its start. Another table in them counts
 * only if the mapping leads there from an entity that the load has used. Loaded only if Hibernate and spring-orm are present.
 */
final class HibernateSessions implements Sessions {
    private final Database database;
    private final EntityGraph graph = new EntityGraph();

    private final MappedSql mapping = new MappedSql();

    /** Any garbage collection may drop an entry, so this map keeps no session and no entity alive. */
    private final Map<PersistenceContext, SessionEntities> entities =
            new ConcurrentReferenceHashMap<>(16, ConcurrentReferenceHashMap.ReferenceType.WEAK);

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
        mapping.add(factory);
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

    private boolean reads(String query, Set<String> tables) {
        return !Collections.disjoint(database.catalog().effectOf(query).reads(), tables);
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

    private SessionEntities entitiesOf(SessionImplementor session) {
        return entities.computeIfAbsent(session.getPersistenceContextInternal(), SessionEntities::new);
    }

    /** Returns the name of a changed entity that concerns these tables; empty if there is none. Each hit can ask. */
    private String dirty(SessionImplementor session, Set<String> tables) {
        return new Unflushed(session, mapping, query -> reads(query, tables)).find(entitiesOf(session));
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
    public boolean hasAnyUnflushed() {
        try {
            return open().stream()
                    .anyMatch(session -> !new Unflushed(session, mapping, query -> true)
                            .find(entitiesOf(session))
                            .isEmpty());
        } catch (RuntimeException brokenByAnEarlierFailure) {
            return true;
        }
    }

    @Override
    public Consumer<Recording> begin() {
        // The persisters of the entities and of the loaded collections, each with the name of its entity.
        var contents = new HashMap<Object, String>();
        for (var session : open()) {
            entitiesOf(session).types().forEach(type -> contents.put(type, type.getEntityName()));
            session.getPersistenceContextInternal()
                    .forEachCollectionEntry(
                            (collection, entry) -> {
                                var persister = entry.getLoadedPersister();
                                if (persister != null && collection.wasInitialized()) {
                                    contents.put(
                                            persister,
                                            persister.getOwnerEntityPersister().getEntityName());
                                }
                            },
                            false);
        }
        return load -> {
            addContents(contents, load);
            refuseIfDirty(load);
        };
    }

    private void refuseIfDirty(Recording load) {
        for (var session : open()) {
            var dirty = dirty(session, load.tables);
            if (!dirty.isEmpty() && isWriting()) {
                load.discard();
            } else if (!dirty.isEmpty()) {
                load.doubt(
                        dirty
                                + " differs from the database in Hibernate's session. If no code has changed it, an attribute lacks equals");
            }
        }
    }

    private void addContents(Map<Object, String> contents, Recording load) {
        var followed = new HashSet<String>();
        var reached = SingletonSupplier.of(() -> graph.reachedFrom(usedEntities(load)));
        contents.forEach((persister, entity) -> {
            var effect = database.catalog().effectOf(mapping.of(persister).loaded());
            followed.addAll(effect.reads());
            if (!effect.obstacle().isEmpty() && reached.obtain().contains(entity)) {
                load.doubt("it may have taken " + entity + " from Hibernate's session, and so " + effect.obstacle());
            } else if (effect.needsSearchPath() && reached.obtain().contains(entity)) {
                load.doubt(
                        "it may have taken " + entity
                                + " from Hibernate's session, and only some tables of that name are listed. Give the entity a schema");
            }
        });
        load.tables.addAll(followed);
    }

    private Set<String> usedEntities(Recording load) {
        var used = new HashSet<>(load.entities);
        mapping.entities()
                .filter(entity -> reads(mapping.of(entity).own(), load.tables))
                .forEach(entity -> used.add(entity.getEntityName()));
        return used;
    }

    @Override
    public @Nullable Object contentOf(Object part, Consumer<BooleanSupplier> tests) {
        if (!Hibernate.isInitialized(part)) {
            if (canLoad(part)) {
                tests.accept(() -> Hibernate.isInitialized(part));
            }
            return null;
        }
        // An enhanced entity has this interceptor in a field.
        if (part instanceof BytecodeLazyAttributeInterceptor attributes
                && attributes.hasAnyUninitializedAttributes()
                && canLoad(part)) {
            int loaded = attributes.getInitializedLazyAttributeNames().size();
            tests.accept(() -> attributes.getInitializedLazyAttributeNames().size() != loaded);
        }
        return part instanceof Tuple tuple ? tuple.toArray() : Hibernate.unproxy(part);
    }

    /** A part without a session needs no test at each hit. */
    private boolean canLoad(Object part) {
        if (loadsWithoutSession) {
            return true;
        }
        if (part instanceof HibernateProxy proxy) {
            return proxy.getHibernateLazyInitializer().getSession() != null;
        }
        if (part instanceof AbstractPersistentCollection<?> collection) {
            return collection.getSession() != null;
        }
        return !(part instanceof BytecodeLazyAttributeInterceptor attributes) || attributes.getLinkedSession() != null;
    }
}
