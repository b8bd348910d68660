package io.concord.jcache.hibernate;

import io.concord.cache.objects.DeepCopy;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Date;
import java.util.Map;
import java.util.function.Consumer;
import javax.cache.CacheException;
import org.hibernate.cache.spi.entry.CollectionCacheEntry;
import org.hibernate.cache.spi.entry.StandardCacheEntryImpl;
import org.hibernate.sql.results.jdbc.spi.JdbcValuesMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the objects in the cache apart from those of the application, which can change them and then roll back. Hibernate leaves
 * that to the provider for query results. For entities it trusts its types, although it takes each record for immutable.
 *
 * @param log gets the reason why a value cannot be copied
 */
record PrivateValues(Consumer<Throwable> log) {
    /** Returns the item of a query, or a copy if it has mutable values. Returns null if they cannot be copied. */
    @Nullable Object ofQuery(Object item) {
        try {
            var rows = HibernateItem.rows(item);
            if (rows.stream().allMatch(PrivateValues::isImmutableRow)) {
                return item;
            }
            var copies = new ArrayList<@Nullable Object>(rows.size());
            for (var row : rows) {
                var copy = isImmutableRow(row) ? row : DeepCopy.of(row);
                // Hibernate would take the array in the only column for a whole row.
                copies.add(copy instanceof Object[] && copy.getClass() != Object[].class ? new Object[] {copy} : copy);
            }
            return HibernateItem.withRows(item, copies);
        } catch (ReflectiveOperationException | CacheException e) {
            log.accept(e);
            return null;
        }
    }

    private static boolean isImmutableRow(@Nullable Object row) {
        if (row == null || row.getClass() != Object[].class) {
            return row instanceof JdbcValuesMetadata || DeepCopy.isImmutable(row);
        }
        for (var column : (Object[]) row) {
            if (!DeepCopy.isImmutable(column)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the entry of an entity or collection, or a copy if it {@link #canBeShared}. Returns null if it cannot be copied. */
    @Nullable Object ofEntry(Object entry) {
        try {
            return canBeShared(entry) ? DeepCopy.of(entry) : entry;
        } catch (CacheException e) {
            log.accept(e);
            return null;
        }
    }

    /** Returns whether an entry has a mutable value that Hibernate may pass to the application as it is. */
    static boolean canBeShared(Object entry) {
        if (entry instanceof StandardCacheEntryImpl row) {
            return needsCopy(row.getDisassembledState());
        }
        if (entry instanceof CollectionCacheEntry collection) {
            return needsCopy(collection.getState());
        }
        // The structured forms. An entry that refers to an immutable entity is meant to be shared.
        return entry instanceof Map<?, ?> map
                ? needsCopy(map.values().toArray())
                : entry instanceof ArrayList<?> list && needsCopy(list.toArray());
    }

    private static boolean needsCopy(@Nullable Object value) {
        if (value instanceof Object[] parts) {
            for (var part : parts) {
                if (needsCopy(part)) {
                    return true;
                }
            }
            return false;
        }
        return value != null
                && !(value instanceof Date
                        || value instanceof Calendar
                        || value.getClass().isArray())
                && !DeepCopy.isImmutable(value);
    }
}
