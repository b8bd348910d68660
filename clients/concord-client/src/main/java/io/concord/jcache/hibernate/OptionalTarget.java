package io.concord.jcache.hibernate;

import io.concord.cache.adapter.sql.SqlText;
import io.concord.cache.adapter.sql.Syntax;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.hibernate.boot.Metadata;
import org.hibernate.mapping.ManyToOne;
import org.hibernate.mapping.UnionSubclass;
import org.hibernate.mapping.Value;

/**
 * An entity that can be missing while an eager reference still has its id, as after a soft delete. Hibernate loads and caches such a
 * reference as null. If an older cache entry has the id, {@code find} returns null for the referring entity. So that entry must be
 * evicted when the target appears or disappears.
 *
 * @param root the name of the target's root entity
 * @param restriction the condition that hides rows; empty for none
 * @param canComeLater whether the target can be inserted after the reference, because there is no foreign key
 */
record OptionalTarget(String root, String restriction, boolean canComeLater) {
    static Optional<OptionalTarget> of(Value value, Metadata metadata) {
        if (!(value instanceof ManyToOne reference) || (reference.isLazy() && !reference.isIgnoreNotFound())) {
            return Optional.empty();
        }
        var target = metadata.getEntityBinding(reference.getReferencedEntityName());
        var root = target.getRootClass();
        var restriction = Objects.toString(root.getWhere(), "");
        boolean canComeLater = reference.isIgnoreNotFound()
                || target.getSubclasses().stream().anyMatch(UnionSubclass.class::isInstance);
        return canComeLater || !restriction.isBlank() || root.getSoftDeleteColumn() != null
                ? Optional.of(new OptionalTarget(root.getEntityName(), restriction, canComeLater))
                : Optional.empty();
    }

    /** Returns a test of whether a write of the target's hierarchy can make a row appear or disappear. */
    Predicate<RowWrite> changesPresence(RowWrite.Kind kind, Syntax syntax) {
        return switch (kind.type()) {
            case DELETE -> write -> true;
            case INSERT -> write -> canComeLater;
            case UPDATE -> changesAny(SqlText.names(restriction, syntax), kind);
        };
    }

    private static Predicate<RowWrite> changesAny(Set<String> columns, RowWrite.Kind kind) {
        var attributes = CollectionOwners.attributesWith(columns, kind.entity());
        return write -> attributes.stream().anyMatch(attribute -> {
            var entry = write.entry();
            return entry == null
                    || entry.getLoadedState() == null
                    || !Objects.deepEquals(
                            entry.getLoadedState()[attribute.getStateArrayPosition()],
                            attribute.getValue(write.object()));
        });
    }
}
