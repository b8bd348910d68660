package io.concord.jdbc;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.hibernate.Hibernate;
import org.hibernate.HibernateException;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.engine.spi.Status;
import org.hibernate.event.spi.EventSource;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.CollectionType;
import org.hibernate.type.ComponentType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ObjectUtils;

/**
 * One search for changes that a session of Hibernate has not written yet. The session's own test would cascade, call the application's
 * listeners, and visit the entities of all tables.
 *
 * @param isConcerned tells whether a query of the mapping reads one of the tables in question
 */
record Unflushed(SessionImplementor session, MappedSql mapping, Predicate<String> isConcerned) {
    /** Returns the name of a changed entity; empty if there is none. */
    String find(SessionEntities entities) {
        for (var type : entities.types()) {
            if (isConcerned.test(mapping.of(type).written()) && entities.anyMatch(type, this::isDirty)) {
                return type.getEntityName();
            }
        }
        return session.getPersistenceContextInternal().containsDeletedUnloadedEntityKeys() ? findQueued() : "";
    }

    /** Hibernate removes a reference without loading its entity, so only the queue of statements has that change. */
    private String findQueued() {
        var queue = ((EventSource) session).getActionQueue();
        return mapping.entities()
                .filter(type -> isConcerned.test(mapping.of(type).written()))
                .filter(type -> queue.areTablesToBeUpdated(Set.copyOf(List.of(type.getQuerySpaces()))))
                .map(EntityPersister::getEntityName)
                .findAny()
                .orElse("");
    }

    private boolean isDirty(Object entity, EntityEntry entry) {
        if (entry.getStatus() != Status.MANAGED && entry.getStatus() != Status.READ_ONLY) {
            return entry.getStatus() == Status.DELETED;
        }
        if (!entry.isExistsInDatabase()) {
            return true;
        }
        var type = entry.getPersister();
        var loaded = entry.getStatus() == Status.MANAGED ? entry.getLoadedState() : null;
        if (loaded == null && (!type.hasCollections() || !Hibernate.isInitialized(entity))) {
            return false;
        }
        try {
            var values = type.getValues(entity);
            return (loaded != null && type.findDirty(values, loaded, entity, session) != null)
                    || (type.hasCollections() && hasDirtyCollection(type.getPropertyTypes(), values));
        } catch (HibernateException refersToANewEntity) {
            return true;
        }
    }

    private boolean hasDirtyCollection(Type[] types, Object[] values) {
        for (int at = 0; at < types.length; at++) {
            if (types[at] instanceof CollectionType type) {
                if (isChanged(values[at]) && isConcerned(type)) {
                    return true;
                }
            } else if (types[at] instanceof ComponentType embedded
                    && embedded.getReturnedClass().isInstance(values[at])
                    && hasDirtyCollection(embedded.getSubtypes(), embedded.getPropertyValues(values[at]))) {
                return true;
            }
        }
        return false;
    }

    /** An entity with an identity column is inserted at once, but its new collections wait for the flush. */
    private boolean isChanged(@Nullable Object value) {
        if (value instanceof PersistentCollection<?> collection) {
            if (collection.isDirty() || !collection.wasInitialized()) {
                return collection.isDirty();
            }
            var entry = session.getPersistenceContextInternal().getCollectionEntry(collection);
            if (entry != null && entry.getLoadedPersister() != null) {
                return false;
            }
        }
        return (value instanceof Collection || value instanceof Map) && !ObjectUtils.isEmpty(value);
    }

    private boolean isConcerned(CollectionType type) {
        var persister = session.getFactory().getMappingMetamodel().getCollectionDescriptor(type.getRole());
        return isConcerned.test(mapping.of(persister).written());
    }
}
