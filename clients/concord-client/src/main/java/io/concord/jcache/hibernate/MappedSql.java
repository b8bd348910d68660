package io.concord.jcache.hibernate;

import io.concord.cache.adapter.sql.SqlText;
import io.concord.cache.adapter.sql.Syntax;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.annotations.OnDeleteAction;
import org.hibernate.boot.Metadata;
import org.hibernate.mapping.Collection;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Component;
import org.hibernate.mapping.ForeignKey;
import org.hibernate.mapping.IndexedCollection;
import org.hibernate.mapping.OneToMany;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;
import org.hibernate.mapping.Selectable;
import org.hibernate.mapping.SimpleValue;
import org.hibernate.mapping.ToOne;
import org.hibernate.mapping.Value;
import org.jspecify.annotations.Nullable;

/**
 * The work that a mapping leaves to the database: cascades, formulas, restrictions and orders. Hibernate's persisters do not tell it.
 * Tables have {@linkplain SqlText#simpleName simple names}, and a role is the name of a root entity or of a collection.
 */
final class MappedSql {
    /** By the names of the classes, because Hibernate moves dialects between its jars. */
    private static final Map<String, Syntax> DIALECTS = Map.of(
            "AbstractTransactSQLDialect", Syntax.SQL_SERVER,
            "CockroachDialect", Syntax.POSTGRESQL,
            "DB2Dialect", Syntax.DB2,
            "H2Dialect", Syntax.H2,
            "MySQLDialect", Syntax.MYSQL,
            "OracleDialect", Syntax.ORACLE,
            "PostgreSQLDialect", Syntax.POSTGRESQL,
            "SpannerDialect", Syntax.SPANNER);

    final Syntax syntax;

    private final Map<String, Set<String>> cascades = new HashMap<>();
    private final Map<String, Set<String>> mentions = new HashMap<>();
    private final Map<String, Set<OptionalTarget>> optionalTargets = new HashMap<>();
    private final Set<String> dependsOnElements = new HashSet<>();
    private final Set<String> differsFromWrites = new HashSet<>();

    // Justification: Hibernate 6 has no other way to the foreign keys.
    @SuppressWarnings("removal")
    MappedSql(Metadata metadata) {
        syntax = syntaxOf(metadata.getDatabase().getDialect().getClass());
        metadata.collectTableMappings().stream()
                .flatMap(table -> table.getForeignKeys().values().stream())
                .filter(MappedSql::cascades)
                .forEach(key -> cascades.computeIfAbsent(
                                SqlText.simpleName(key.getReferencedTable().getName()), table -> new HashSet<>())
                        .add(SqlText.simpleName(key.getTable().getName())));
        metadata.getEntityBindings().forEach(entity -> add(entity, metadata));
        metadata.getCollectionBindings().forEach(collection -> add(collection, metadata));
    }

    static Syntax syntaxOf(@Nullable Class<?> dialect) {
        return dialect == null
                ? Syntax.UNKNOWN
                : DIALECTS.getOrDefault(dialect.getSimpleName(), syntaxOf(dialect.getSuperclass()));
    }

    private static boolean cascades(ForeignKey key) {
        var action = key.getOnDeleteAction();
        var definition = Objects.toString(key.getKeyDefinition(), "").toLowerCase(Locale.ROOT);
        return key.getReferencedTable() != null
                && ((action != null && action != OnDeleteAction.NO_ACTION) || definition.contains("on delete"));
    }

    private void add(PersistentClass entity, Metadata metadata) {
        var role = entity.getRootClass().getEntityName();
        var properties = flattened(entity.getPropertyClosure()).toList();
        mention(role, Stream.of(entity.getWhere()));
        properties.forEach(property -> mention(role, formulas(property.getValue())));
        var targets = properties.stream()
                .flatMap(property -> OptionalTarget.of(property.getValue(), metadata).stream())
                .toList();
        optionalTargets.computeIfAbsent(role, same -> new HashSet<>()).addAll(targets);
        mention(role, targets.stream().map(OptionalTarget::restriction));
        if (isPresent(entity.getWhere())
                || !targets.isEmpty()
                || properties.stream().anyMatch(MappedSql::isReadOnlyColumn)) {
            differsFromWrites.add(role);
        }
    }

    private static Stream<Property> flattened(List<Property> properties) {
        return properties.stream()
                .flatMap(property -> property.getValue() instanceof Component component
                        ? flattened(component.getProperties())
                        : Stream.of(property));
    }

    private static boolean isReadOnlyColumn(Property property) {
        return property.getValue() instanceof SimpleValue value
                && value.getSelectables().stream().anyMatch(Column.class::isInstance)
                && !property.isSynthetic()
                && !property.isInsertable();
    }

    private void add(Collection collection, Metadata metadata) {
        var element = collection.getElement();
        var target = element instanceof OneToMany many
                ? many.getAssociatedClass()
                : element instanceof ToOne one ? metadata.getEntityBinding(one.getReferencedEntityName()) : null;
        var clauses = Stream.of(
                        Stream.of(
                                collection.getWhere(),
                                collection.getManyToManyWhere(),
                                collection.getOrderBy(),
                                collection.getManyToManyOrdering(),
                                target == null ? null : target.getWhere()),
                        formulas(collection.getKey()),
                        formulas(element),
                        collection instanceof IndexedCollection indexed
                                ? formulas(indexed.getIndex())
                                : Stream.<String>empty())
                .flatMap(texts -> texts)
                .filter(MappedSql::isPresent)
                .toList();
        mention(collection.getRole(), clauses.stream());
        if (!clauses.isEmpty() || collection.isMap() || (collection.isIndexed() && collection.isOneToMany())) {
            dependsOnElements.add(collection.getRole());
        }
    }

    private static Stream<String> formulas(Value value) {
        return value instanceof SimpleValue
                ? value.getSelectables().stream().filter(Selectable::isFormula).map(Selectable::getText)
                : Stream.empty();
    }

    /** Only a subquery reads other rows. */
    private void mention(String role, Stream<@Nullable String> clauses) {
        clauses.filter(MappedSql::isPresent)
                .map(clause -> SqlText.names(Objects.requireNonNull(clause), syntax))
                .filter(names -> names.contains("select") || names.contains("table"))
                .forEach(names ->
                        mentions.computeIfAbsent(role, same -> new HashSet<>()).addAll(names));
    }

    private static boolean isPresent(@Nullable String clause) {
        return clause != null && !clause.isBlank();
    }

    /** Returns the tables that the database changes when it deletes rows of these. */
    Set<String> cascadesOf(Set<String> tables) {
        var all = new HashSet<String>();
        for (var next = tables; !next.isEmpty(); ) {
            next = next.stream()
                    .flatMap(table -> cascades.getOrDefault(table, Set.of()).stream())
                    .filter(table -> !all.contains(table))
                    .collect(Collectors.toSet());
            all.addAll(next);
        }
        return all;
    }

    /** Returns the names in the subqueries of a role. */
    Set<String> mentions(String role) {
        return mentions.getOrDefault(role, Set.of());
    }

    Set<OptionalTarget> optionalTargets(String role) {
        return optionalTargets.getOrDefault(role, Set.of());
    }

    /** Returns whether the update of an element can change the members, the order or the keys of a collection. */
    boolean dependsOnElements(String role) {
        return dependsOnElements.contains(role);
    }

    /** Returns whether a load can return something else than the entity that was written. */
    boolean differsFromWrites(String role) {
        return differsFromWrites.contains(role);
    }
}
