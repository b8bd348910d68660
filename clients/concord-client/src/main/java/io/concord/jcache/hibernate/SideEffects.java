package io.concord.jcache.hibernate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.persister.entity.UnionSubclassEntityPersister;
import org.hibernate.sql.model.MutationType;

/**
 * The entries that one kind of write changes beside its own. Hibernate evicts only the entity or collection that it writes. Others
 * read the same rows: the other side of a relation, a second mapping of the table, a subquery. A delete can also cascade. Immutable.
 */
final class SideEffects {
    private final Tables tables;
    private final RowWrite.Kind kind;
    private final Set<String> written;

    /** Each looks at a write, and returns the evictions that follow it. */
    private final List<Function<RowWrite, Runnable>> effects = new ArrayList<>();

    SideEffects(Tables tables, RowWrite.Kind kind) {
        this.tables = tables;
        this.kind = kind;
        this.written = Tables.names(kind.spaces());
        var cascaded = kind.type() == MutationType.DELETE && kind.persister() instanceof EntityPersister
                ? tables.sql.cascadesOf(written)
                : Set.<String>of();
        changes(cascaded);
        // With TABLE_PER_CLASS, Hibernate reports a union query here instead of the tables.
        if (kind.persister() instanceof CollectionPersister collection
                && collection.isOneToMany()
                && tables.elementOf(collection) instanceof UnionSubclassEntityPersister union
                && union.hasSubclasses()) {
            changes(Tables.names((String[]) union.getQuerySpaces()));
        }
        tables.hierarchies.forEach((root, classes) -> {
            if (isMentionedBy(root.getEntityName()) || classes.stream().anyMatch(this::changesFromOutside)) {
                Tables.accessesOf(root).forEach(this::clears);
            } else if (root.getCacheAccessStrategy() instanceof RowAccess rows) {
                tables.sql.optionalTargets(root.getEntityName()).forEach(target -> addReference(rows, target));
            }
        });
        tables.collections.forEach(this::addCollection);
    }

    boolean isEmpty() {
        return effects.isEmpty();
    }

    /** Returns the evictions that must run after a write. */
    List<Runnable> of(RowWrite write) {
        return effects.stream().map(effect -> effect.apply(write)).toList();
    }

    private boolean isMentionedBy(String role) {
        return !Collections.disjoint(tables.sql.mentions(role), written);
    }

    private boolean writesAny(String[] spaces) {
        return !Collections.disjoint(Tables.names(spaces), written);
    }

    private boolean changesFromOutside(EntityPersister entity) {
        if (!writesAny(entity.getPropertySpaces())) {
            return false;
        }
        if (kind.persister() instanceof CollectionPersister collection) {
            return !collection.isOneToMany()
                    || !CollectionOwners.attributesWith(columnsOf(collection), entity)
                            .isEmpty();
        }
        return !entity.getRootEntityName().equals(kind.entity().getRootEntityName());
    }

    /** Returns the columns that a one-to-many collection has in the table of its elements. */
    private static Set<String> columnsOf(CollectionPersister collection) {
        var columns = new HashSet<>(CollectionOwners.keyColumns(collection));
        var index = collection.getAttributeMapping().getIndexDescriptor();
        if (index != null) {
            columns.addAll(CollectionOwners.columns(index));
        }
        return columns;
    }

    private void addReference(RowAccess referring, OptionalTarget target) {
        if (kind.persister() instanceof EntityPersister entity
                && entity.getRootEntityName().equals(target.root())) {
            var changesPresence = target.changesPresence(kind, tables.sql.syntax);
            effects.add(write -> changesPresence.test(write) ? () -> referring.clear(write.session()) : () -> {});
        }
    }

    private void addCollection(CollectionPersister role) {
        var access = (CollectionAccess) role.getCacheAccessStrategy();
        var element = tables.elementOf(role);
        boolean writesElement = element != null
                && kind.persister() instanceof EntityPersister entity
                && element.isSubclassEntityName(entity.getEntityName());
        if (isMentionedBy(role.getRole())) {
            clears(access);
        } else if (role.isOneToMany()) {
            addOneToMany(role, access, writesElement);
        } else if (writesElement && changesMembers(role)) {
            clears(access);
        } else if (!role.equals(kind.persister()) && writesAny(role.getCollectionSpaces())) {
            evictsOwners(role);
        }
    }

    /**
     * Returns whether the write of an element can change a collection without changing its key. No foreign key refers to a table per
     * class, so a link can exist before its element.
     */
    private boolean changesMembers(CollectionPersister role) {
        return kind.type() == MutationType.DELETE
                || (kind.type() == MutationType.INSERT && kind.persister() instanceof UnionSubclassEntityPersister)
                || (kind.type() == MutationType.UPDATE && tables.sql.dependsOnElements(role.getRole()));
    }

    private void addOneToMany(CollectionPersister role, CollectionAccess access, boolean writesElement) {
        if (writesElement) {
            if (kind.type() == MutationType.INSERT && !role.isInverse()) {
                effects.add(
                        write -> () -> TransactionContext.of(write.session()).noteNewElement(write.object()));
            }
            evictsOwners(role);
        } else if (role.equals(kind.persister())) {
            // The collection takes an element, which another owner may have had.
            if (kind.type() == MutationType.INSERT) {
                effects.add(write -> () -> {
                    if (!TransactionContext.of(write.session()).isNewElement(write.object())) {
                        access.clear(write.session());
                    }
                });
            }
        } else if (writesAny(role.getCollectionSpaces()) && isOtherMappingOf(role)) {
            clears(access);
        }
    }

    private boolean isOtherMappingOf(CollectionPersister role) {
        if (kind.persister() instanceof CollectionPersister other) {
            return !other.isOneToMany()
                    || (!other.isInverse() && !Collections.disjoint(columnsOf(other), columnsOf(role)));
        }
        var element = tables.elementOf(role);
        return element == null
                || !element.getRootEntityName().equals(kind.entity().getRootEntityName());
    }

    private void evictsOwners(CollectionPersister role) {
        effects.add(new CollectionOwners(role, kind, tables.sql.dependsOnElements(role.getRole()))::evictions);
    }

    private void changes(Set<String> names) {
        if (!names.isEmpty()) {
            effects.add(write -> () -> tables.changed(names, write.session()));
        }
    }

    private void clears(RowAccess access) {
        effects.add(write -> () -> access.clear(write.session()));
    }
}
