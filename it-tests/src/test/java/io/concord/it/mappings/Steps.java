package io.concord.it.mappings;

import jakarta.persistence.ParameterMode;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import org.hibernate.Hibernate;
import org.hibernate.Session;
import org.jspecify.annotations.Nullable;

/** The random steps of one session. The same seed gives the same steps, as long as the answers are the same. */
record Steps(Application application, Session session, Random random, List<String> log) {
    private static final int IDS = 3;

    /** Reads an entity in one of several ways. */
    @Nullable Object load(Class<?> type, int id) {
        return random.nextBoolean() ? session.find(type, id) : query(type, id);
    }

    private @Nullable Object query(Class<?> type, int id) {
        return session.createSelectionQuery("from " + type.getSimpleName() + " where id = :id", type)
                .setParameter("id", id)
                .setCacheable(true)
                .uniqueResult();
    }

    /** Changes entities from cached queries in memory, and forgets them. No statement invalidates those queries. */
    void changeWithoutSaving() {
        log.add("  change all in place, without saving");
        for (var name : Model.ENTITIES) {
            var type = typeNamed(name);
            for (int id = firstId(type); id < firstId(type) + IDS; id++) {
                var entity = query(type, id);
                if (entity != null) {
                    Fields.changeInPlace(Fields.get(entity, "content"), 1 + random.nextInt(9));
                }
                session.clear();
                log.add("  " + name + id + " is " + Fields.describe(query(type, id)));
                session.clear();
            }
        }
    }

    /** Reads every row through each kind of region. */
    void readAll() {
        for (var name : Model.ENTITIES) {
            var type = typeNamed(name);
            for (int id = firstId(type); id < firstId(type) + IDS; id++) {
                session.clear();
                log.add("  " + name + id + " is " + Fields.describe(load(type, id)));
            }
            session.clear();
            var joined = "select e.id, e.score, (select count(*) from Item) from " + name + " e order by 1";
            log.add("  HQL of " + name + " is "
                    + Fields.describe(session.createSelectionQuery(joined, Object[].class)
                            .setCacheable(true)
                            .list()));
            log.add("  SQL of " + name + " is "
                    + session.createNativeQuery("select score from " + name + " order by id", Integer.class)
                            .setCacheable(true)
                            .list());
        }
    }

    private Class<?> typeNamed(String name) {
        return application.entities.stream()
                .filter(type -> type.getSimpleName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    Class<?> anyType() {
        return typeNamed(Model.ENTITIES.get(random.nextInt(Model.ENTITIES.size())));
    }

    int anyId(Class<?> type) {
        return firstId(type) + random.nextInt(IDS);
    }

    /** Gives each tenant its own ids. */
    private int firstId(Class<?> type) {
        boolean isShared = type.getSimpleName().equals(Model.ENTITIES.get(0));
        return isShared || !"south".equals(session.getTenantIdentifier()) ? 1 : 1 + IDS;
    }

    /** Changes a row, or creates it if it is absent. */
    void change() {
        var type = anyType();
        int id = anyId(type);
        var entity = load(type, id);
        log.add("  load " + type.getSimpleName() + id);
        if (entity == null) {
            create(type, id);
        } else if (random.nextInt(8) == 0) {
            changeByStatement(type.getSimpleName(), id);
        } else {
            change(entity);
        }
    }

    void change(Object entity) {
        int choice = random.nextInt(10);
        int number = random.nextInt(10);
        if (choice < 2) {
            log.add("  score " + number);
            Fields.set(entity, "score", number);
        } else if (choice < 4) {
            log.add("  change in place to " + number);
            Fields.changeInPlace(Fields.get(entity, "content"), number);
        } else if (choice < 9) {
            link(entity);
        } else {
            log.add("  remove");
            session.remove(entity);
        }
        flush(choice == 9);
    }

    /** Leaves the last id of each entity free. */
    void createAll() {
        for (var name : Model.ENTITIES) {
            var type = typeNamed(name);
            for (int id = firstId(type); id < firstId(type) + IDS - 1; id++) {
                if (session.find(type, id) == null) {
                    create(type, id);
                }
            }
        }
    }

    private void create(Class<?> root, int id) {
        var classes =
                application.entities.stream().filter(root::isAssignableFrom).toList();
        var type = classes.get(random.nextInt(classes.size()));
        log.add("  persist " + type.getSimpleName() + id);
        try {
            var entity = type.getConstructor().newInstance();
            Fields.set(entity, "id", id);
            link(entity);
            session.persist(entity);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
        flush(true);
    }

    /** Changes one side of a relation, and leaves the other side as it is. */
    private void link(Object entity) {
        var relations = Fields.fieldsOf(Hibernate.getClass(entity)).stream()
                .filter(field -> field.getName().matches("(up|down)\\d"))
                .toList();
        if (relations.isEmpty()) {
            return;
        }
        var relation = relations.get(random.nextInt(relations.size()));
        int id = anyId(targetOf(relation));
        var other = session.find(targetOf(relation), id);
        boolean adds = random.nextInt(4) > 0;
        log.add("  " + (adds ? "link " : "unlink ") + relation.getName() + " and " + id);
        if (!(Fields.get(entity, relation.getName()) instanceof Collection<?> collection)) {
            Fields.set(entity, relation.getName(), adds ? other : null);
        } else if (other != null) {
            @SuppressWarnings("unchecked")
            var elements = (Collection<Object>) collection;
            elements.removeIf(element -> Integer.valueOf(id).equals(Fields.get(element, "id")));
            if (adds) {
                elements.add(other);
            }
        }
    }

    private static Class<?> targetOf(Field relation) {
        return relation.getGenericType() instanceof ParameterizedType collection
                ? (Class<?>) collection.getActualTypeArguments()[0]
                : relation.getType();
    }

    private void changeByStatement(String name, int id) {
        var update = "update %s set score = %d where id = %d".formatted(name, random.nextInt(10), id);
        var delete = "delete from %s where id = %d".formatted(name, id);
        var statement = random.nextInt(3) == 0 ? delete : update;
        int way = random.nextInt(5);
        log.add("  " + List.of("HQL", "HQL", "SQL", "query", "procedure").get(way) + " " + statement);
        switch (way) {
            case 0, 1 -> session.createMutationQuery(statement).executeUpdate();
            case 2 -> session.createNativeMutationQuery(statement).executeUpdate();
            case 3 ->
                session.createNativeQuery("select id from old table (" + statement + ")", Integer.class)
                        .list();
            default ->
                session.createStoredProcedureQuery("run")
                        .registerStoredProcedureParameter(1, String.class, ParameterMode.IN)
                        .setParameter(1, statement)
                        .execute();
        }
        flush(true);
    }

    /** @param outdatesSession whether the database may have changed entities that the session has loaded */
    private void flush(boolean outdatesSession) {
        session.flush();
        if (outdatesSession || random.nextBoolean()) {
            session.clear();
        }
    }
}
