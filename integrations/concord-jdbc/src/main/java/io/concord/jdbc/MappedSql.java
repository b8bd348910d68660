package io.concord.jdbc;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.FetchType;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToOne;
import jakarta.persistence.PrimaryKeyJoinColumn;
import jakarta.persistence.metamodel.EmbeddableType;
import jakarta.persistence.metamodel.EntityType;
import jakarta.persistence.metamodel.ManagedType;
import jakarta.persistence.metamodel.MapAttribute;
import jakarta.persistence.metamodel.PluralAttribute;
import jakarta.persistence.metamodel.SingularAttribute;
import jakarta.persistence.metamodel.Type;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.annotations.NotFound;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;

/**
 * Queries that stand for the mapping of each entity and collection of Hibernate. They never run: the catalog finds their tables.
 * Formulas and restrictions come from the annotations, because Hibernate's own model hides some of them. Fill it before other threads use it.
 */
final class MappedSql {
    /** The catalog refuses a load with this statement. */
    private static final String UNKNOWN = "call unknown";

    private static final Pattern WITH_SQL = Pattern.compile(
            ".*Formula|.*Restriction|(Where|Filter)(JoinTable)?|ColumnTransformer|Subselect|SQLSelect|SQLOrder|OrderBy");
    private static final Set<String> SQL_ELEMENTS = Set.of("value", "clause", "condition", "read", "sql");

    /** The keys are the persisters. */
    private final Map<Object, Queries> queries = new HashMap<>();

    /**
     * @param own reads the tables that store it
     * @param loaded reads all tables on which its loaded state depends
     * @param written reads all tables that its change can write: including the tables of an entity's collections
     */
    record Queries(String own, String loaded, String written) {}

    /** The session factory of a parent context is unknown. */
    Queries of(Object persister) {
        var known = queries.get(persister);
        return known != null ? known : new Queries(UNKNOWN, UNKNOWN, UNKNOWN);
    }

    Stream<EntityPersister> entities() {
        return queries.keySet().stream()
                .filter(EntityPersister.class::isInstance)
                .map(EntityPersister.class::cast);
    }

    void add(SessionFactoryImplementor factory) {
        var annotations = new Annotations(factory);
        var ofCollections = new HashMap<String, String>();
        factory.getMappingMetamodel().forEachCollectionDescriptor(collection -> {
            var owner = collection.getOwnerEntityPersister();
            var own = select(collection.getCollectionSpaces());
            queries.put(collection, new Queries(own, own + annotations.sqlOf(collection.getRole()), own));
            ofCollections.merge(owner.getRootEntityName(), own, String::concat);
        });
        factory.getMappingMetamodel().forEachEntityDescriptor(entity -> {
            var name = entity.getEntityName();
            var own = select((String[]) entity.getQuerySpaces());
            var written = own + ofCollections.getOrDefault(entity.getRootEntityName(), "");
            queries.put(entity, new Queries(own, own + annotations.sqlOf(name), written));
        });
    }

    /** The line break ends a comment. */
    private static String select(String[] tables) {
        return "select 1 from " + String.join("\n, ", tables) + "\n;";
    }

    /** The SQL in the annotations of one session factory. */
    private static final class Annotations {
        private final SessionFactoryImplementor factory;

        /** The keys are the names of the entities and the roles of the collections. */
        private final Map<String, String> statements = new HashMap<>();

        Annotations(SessionFactoryImplementor factory) {
            this.factory = factory;
            for (var entity : ((EntityManagerFactory) factory).getMetamodel().getEntities()) {
                var type = entity.getJavaType();
                if (type.isAnnotationPresent(Entity.class)) {
                    statements.put(type.getName(), ofClass(type) + ofAttributes(entity, type.getName()));
                }
            }
        }

        /** The SQL of a mapping in XML is unknown. */
        String sqlOf(String name) {
            return statements.getOrDefault(name, UNKNOWN);
        }

        /** Returns the SQL of the single values, and stores the SQL of each collection under its role. */
        private String ofAttributes(ManagedType<?> type, String path) {
            var sql = new StringBuilder();
            for (var attribute : type.getAttributes()) {
                if (!(attribute.getJavaMember() instanceof AnnotatedElement member)) {
                    continue;
                }
                var role = path + "." + attribute.getName();
                if (attribute instanceof PluralAttribute<?, ?, ?> plural) {
                    var keys = plural instanceof MapAttribute<?, ?, ?> map ? ofTarget(map.getKeyType(), role) : "";
                    statements.put(role, ofElement(member) + keys + ofTarget(plural.getElementType(), role));
                } else if (attribute instanceof SingularAttribute<?, ?> single) {
                    sql.append(ofElement(member)).append(isOnlyKey(member) ? "" : ofTarget(single.getType(), role));
                }
            }
            return sql.toString();
        }

        /** Returns whether Hibernate sets an association without reading its target. Otherwise, a null depends on the target's table. */
        private static boolean isOnlyKey(AnnotatedElement member) {
            var many = member.getAnnotation(ManyToOne.class);
            var one = member.getAnnotation(OneToOne.class);
            boolean isLazy = many != null
                    ? many.fetch() == FetchType.LAZY
                    : one != null
                            && one.fetch() == FetchType.LAZY
                            && one.mappedBy().isEmpty();
            return isLazy
                    && !member.isAnnotationPresent(NotFound.class)
                    && !member.isAnnotationPresent(PrimaryKeyJoinColumn.class);
        }

        private String ofTarget(Type<?> target, String role) {
            if (target instanceof EmbeddableType<?> embeddable) {
                return ofClass(target.getJavaType()) + ofAttributes(embeddable, role);
            }
            var entity = target instanceof EntityType
                    ? factory.getMappingMetamodel().findEntityDescriptor(target.getJavaType())
                    : null;
            return entity == null ? "" : select((String[]) entity.getQuerySpaces()) + ofClass(target.getJavaType());
        }

        private String ofClass(@Nullable Class<?> type) {
            return type == null ? "" : ofElement(type) + ofClass(type.getSuperclass());
        }

        private String ofElement(AnnotatedElement element) {
            return ofAll(MergedAnnotations.from(element).stream().map(MergedAnnotation::synthesize));
        }

        private String ofAll(Stream<Annotation> annotations) {
            return annotations
                    .filter(each -> each.annotationType().getName().startsWith("org.hibernate."))
                    .map(this::ofAnnotation)
                    .collect(Collectors.joining());
        }

        /** A filter counts even while it is disabled, because the session may have loaded with it earlier. */
        private String ofAnnotation(Annotation annotation) {
            var kind = annotation.annotationType().getSimpleName();
            if (kind.equals("HQLSelect") || kind.equals("Loader")) {
                return UNKNOWN + ";";
            }
            var sql = new StringBuilder();
            AnnotationUtils.getAnnotationAttributes(annotation).forEach((element, value) -> {
                if (value instanceof Annotation nested) {
                    sql.append(ofAll(Stream.of(nested)));
                } else if (value instanceof Annotation[] nested) {
                    sql.append(ofAll(Stream.of(nested)));
                } else if (value instanceof String text
                        && WITH_SQL.matcher(kind).matches()) {
                    if (SQL_ELEMENTS.contains(element)) {
                        sql.append(statementOf(text));
                    } else if (element.equals("name")
                            && factory.getDefinedFilterNames().contains(text)) {
                        sql.append(statementOf(factory.getFilterDefinition(text).getDefaultFilterCondition()));
                    }
                }
            });
            return sql.toString();
        }

        /** Hibernate replaces backticks by the quotes of the database. */
        private String statementOf(@Nullable String fragment) {
            char quote = factory.getJdbcServices().getDialect().openQuote();
            return fragment == null ? "" : "select (" + fragment.replace('`', quote) + "\n);";
        }
    }
}
