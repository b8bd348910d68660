package io.concord.jcache.hibernate;

import io.concord.cache.adapter.sql.SqlText;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.hibernate.engine.jdbc.mutation.JdbcValueBindings;
import org.hibernate.engine.jdbc.mutation.ParameterUsage;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.sql.model.MutationOperationGroup;
import org.hibernate.sql.model.MutationType;
import org.jspecify.annotations.Nullable;

/**
 * The write of an entity or of a row of a collection, just before Hibernate sends it.
 *
 * @param object the entity or the element; null if Hibernate has not loaded it
 */
record RowWrite(
        MutationOperationGroup statements,
        JdbcValueBindings bindings,
        @Nullable Object object,
        SharedSessionContractImplementor session) {

    /** @param persister of an entity or a collection */
    record Kind(Object persister, MutationType type) {
        static Kind of(MutationOperationGroup statements) {
            return new Kind(statements.getMutationTarget(), statements.getMutationType());
        }

        /** Returns the entity, or the owner of the collection. */
        EntityPersister entity() {
            return persister instanceof CollectionPersister collection
                    ? collection.getOwnerEntityPersister()
                    : (EntityPersister) persister;
        }

        /** Returns the tables as Hibernate's query cache names them. */
        String[] spaces() {
            return persister instanceof CollectionPersister collection
                    ? collection.getCollectionSpaces()
                    : entity().getPropertySpaces();
        }
    }

    /** @param column a {@linkplain SqlText#simpleName simple name} */
    record Cell(String column, @Nullable Object value) {
        boolean isSame(Cell other) {
            return column.equals(other.column) && Objects.deepEquals(value, other.value);
        }
    }

    /** Returns the session's record of the entity as it was loaded; null if there is none, or if the entity may have been detached. */
    @Nullable EntityEntry entry() {
        return object == null || TransactionContext.of(session).hasDetached
                ? null
                : session.getPersistenceContextInternal().getEntry(object);
    }

    /** Returns the values with which the statements set or restrict these columns. */
    List<Cell> parameters(Set<String> columns, ParameterUsage usage) {
        return IntStream.range(0, statements.getNumberOfOperations())
                .mapToObj(number -> bindings.getBindingGroup(
                        statements.getOperation(number).getTableDetails().getTableName()))
                .filter(Objects::nonNull)
                .flatMap(ofTable -> ofTable.getBindings().stream())
                .filter(binding -> binding.getValueDescriptor().getUsage() == usage)
                .map(binding -> new Cell(SqlText.simpleName(binding.getColumnName()), binding.getValue()))
                .filter(cell -> columns.contains(cell.column()))
                .toList();
    }
}
