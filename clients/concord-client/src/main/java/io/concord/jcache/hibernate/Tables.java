package io.concord.jcache.hibernate;

import io.concord.cache.adapter.sql.SqlText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.EntityType;
import org.jspecify.annotations.Nullable;

/** The mapped tables by their {@linkplain SqlText#simpleName simple names}, and the cached roles that read them. Thread-safe. */
final class Tables {
    private static final int TEXTS_MAX = 2_000;

    final MappedSql sql;

    /** The classes of each cached hierarchy. */
    final Map<EntityPersister, List<EntityPersister>> hierarchies = new LinkedHashMap<>();

    final List<CollectionPersister> collections = new ArrayList<>();

    private final SessionFactoryImplementor sessions;

    /** The names that Hibernate's query cache has for each table. */
    private final Map<String, Set<String>> spaces = new HashMap<>();

    private final Map<RowAccess, Set<String>> readers = new LinkedHashMap<>();
    private final Map<String, SqlText> texts = new ConcurrentHashMap<>();

    Tables(SessionFactoryImplementor sessions, MappedSql sql) {
        this.sessions = sessions;
        this.sql = sql;
        sessions.getMappingMetamodel().forEachEntityDescriptor(this::add);
        sessions.getMappingMetamodel().forEachCollectionDescriptor(this::add);
    }

    private void add(EntityPersister entity) {
        var root = entity.getRootEntityDescriptor().getEntityPersister();
        var own = register(entity.getPropertySpaces());
        var accesses = accessesOf(root);
        if (!accesses.isEmpty()) {
            hierarchies.computeIfAbsent(root, same -> new ArrayList<>()).add(entity);
        }
        var read = new HashSet<>(own);
        for (var target : sql.optionalTargets(root.getEntityName())) {
            read.addAll(names((String[]) sessions.getMappingMetamodel()
                    .getEntityDescriptor(target.root())
                    .getQuerySpaces()));
        }
        accesses.forEach(access -> read(access, read, root.getEntityName()));
    }

    private void add(CollectionPersister collection) {
        var own = register(collection.getCollectionSpaces());
        if (collection.getCacheAccessStrategy() instanceof CollectionAccess access) {
            collections.add(collection);
            read(access, own, collection.getRole());
            var element = elementOf(collection);
            if (element != null) {
                read(access, names((String[]) element.getQuerySpaces()), collection.getRole());
            }
        }
    }

    private Set<String> register(String[] ofRole) {
        for (var space : ofRole) {
            spaces.computeIfAbsent(SqlText.simpleName(space), name -> new HashSet<>())
                    .add(space);
        }
        return names(ofRole);
    }

    private void read(RowAccess reader, Set<String> tables, String role) {
        var all = readers.computeIfAbsent(reader, same -> new HashSet<>());
        all.addAll(tables);
        all.addAll(sql.mentions(role));
    }

    /** Returns the cached entities and natural ids of a hierarchy. */
    static List<RowAccess> accessesOf(EntityPersister root) {
        var naturalId = root.getNaturalIdMapping();
        var accesses = new ArrayList<RowAccess>();
        if (root.getCacheAccessStrategy() instanceof RowAccess rows) {
            accesses.add(rows);
        }
        if (naturalId != null && naturalId.getCacheAccess() instanceof RowAccess ids) {
            accesses.add(ids);
        }
        return accesses;
    }

    /** Returns null if the elements are no entities. */
    @SuppressWarnings("removal") // Hibernate's own persisters use this type, too.
    @Nullable EntityPersister elementOf(CollectionPersister collection) {
        return collection.getElementType() instanceof EntityType type
                ? sessions.getMappingMetamodel().getEntityDescriptor(type.getAssociatedEntityName())
                : null;
    }

    static Set<String> names(String... spaces) {
        return Arrays.stream(spaces).map(SqlText::simpleName).collect(Collectors.toSet());
    }

    Set<String> all() {
        return spaces.keySet();
    }

    /** Returns the names that Hibernate's query cache has for the mapped ones of these tables. */
    List<String> spacesOf(Collection<String> tables) {
        return tables.stream()
                .flatMap(table -> spaces.getOrDefault(table, Set.of()).stream())
                .toList();
    }

    /** Returns the words of a statement. It keeps only the names of mapped tables. */
    SqlText read(String statement) {
        var text = texts.get(statement);
        if (text == null) {
            text = SqlText.of(statement, sql.syntax).limitedTo(all());
            if (texts.size() >= TEXTS_MAX) {
                texts.clear();
            }
            texts.put(statement, text);
        }
        return text;
    }

    /** Evicts all entries and query results that read these tables, because any of their rows may have changed. */
    void changed(Set<String> tables, SharedSessionContractImplementor session) {
        TransactionContext.of(session).noteWrite();
        sessions.getCache().getTimestampsCache().invalidate(spacesOf(tables).toArray(String[]::new), session);
        readers.forEach((reader, read) -> {
            if (!Collections.disjoint(read, tables)) {
                reader.clear(session);
            }
        });
    }
}
