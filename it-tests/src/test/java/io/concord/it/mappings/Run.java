package io.concord.it.mappings;

import jakarta.persistence.PersistenceException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.hibernate.SessionFactory;

/** Runs random transactions in an application, and logs each step and answer. */
final class Run {
    final List<String> log = new ArrayList<>();

    /** For the report of a difference. */
    String lastFailure = "";

    private final Application application;
    private final Random random;
    private int transactions;

    Run(Application application, long seed) {
        this.application = application;
        this.random = new Random(seed);
        tenants().forEach(tenant -> transaction(tenant, Steps::createAll));
    }

    /** Runs a transaction that changes rows, and then reads all rows. */
    void next() {
        log.clear();
        lastFailure = "";
        if (transactions++ % 8 == 0) {
            transaction(Steps::changeWithoutSaving);
        }
        switch (random.nextInt(12)) {
            case 0, 1 -> transaction(this::changeAfterAnother);
            case 2 -> changeDetached();
            default -> transaction(this::change);
        }
        tenants().forEach(tenant -> transaction(tenant, Steps::readAll));
    }

    private void change(Steps steps) {
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            steps.change();
        }
        if (random.nextInt(5) == 0) {
            steps.readAll();
        }
        if (random.nextInt(4) == 0) {
            log.add("  roll back");
            steps.session().getTransaction().rollback();
        }
    }

    /** Writes an entity that another transaction may have changed since its load. */
    private void changeAfterAnother(Steps steps) {
        var type = steps.anyType();
        int id = steps.anyId(type);
        var entity = steps.session().find(type, id);
        if (entity == null) {
            return;
        }
        log.add("  load " + type.getSimpleName() + id + " for later");
        transaction(other -> {
            var same = other.session().find(type, id);
            if (same != null) {
                other.change(same);
            }
        });
        log.add("  continue");
        Fields.set(entity, "score", random.nextInt(10));
    }

    /** Writes an entity of a closed session through a stateless one. */
    private void changeDetached() {
        var tenant = anyTenant();
        var found = new ArrayList<Object>();
        transaction(tenant, steps -> {
            var type = steps.anyType();
            found.add(steps.session().find(type, steps.anyId(type)));
        });
        var entity = found.isEmpty() ? null : found.get(0);
        if (entity == null) {
            return;
        }
        boolean deletes = random.nextInt(3) == 0;
        Fields.set(entity, "score", random.nextInt(10));
        log.add("stateless " + (deletes ? "delete of " : "update of ")
                + entity.getClass().getSimpleName() + Fields.get(entity, "id"));
        var options = anyInstance().withStatelessOptions();
        try (var session =
                (tenant.isEmpty() ? options : options.tenantIdentifier((Object) tenant)).openStatelessSession()) {
            var transaction = session.beginTransaction();
            try {
                if (deletes) {
                    session.delete(entity);
                } else {
                    session.createMutationQuery("update " + entity.getClass().getSimpleName()
                                    + " set score = :score where id = :id")
                            .setParameter("score", Fields.get(entity, "score"))
                            .setParameter("id", Fields.get(entity, "id"))
                            .executeUpdate();
                }
                transaction.commit();
            } catch (PersistenceException | IllegalStateException e) {
                log.add("  fails");
                transaction.rollback();
            }
        }
    }

    private List<String> tenants() {
        return application.model.hasTenants() ? List.of("north", "south") : List.of("");
    }

    private String anyTenant() {
        return tenants().get(random.nextInt(tenants().size()));
    }

    private SessionFactory anyInstance() {
        return application.instances.get(random.nextInt(application.instances.size()));
    }

    private void transaction(Consumer<Steps> work) {
        transaction(anyTenant(), work);
    }

    /** A failure is an answer, too: most come from constraints of the database. */
    private void transaction(String tenant, Consumer<Steps> work) {
        log.add("transaction " + tenant);
        var options = anyInstance().withOptions();
        try (var session = (tenant.isEmpty() ? options : options.tenantIdentifier((Object) tenant)).openSession()) {
            var transaction = session.beginTransaction();
            try {
                work.accept(new Steps(application, session, random, log));
                if (transaction.isActive()) {
                    transaction.commit();
                }
            } catch (PersistenceException | IllegalStateException e) {
                lastFailure = e + " at " + e.getStackTrace()[0];
                log.add("  fails with " + e.getClass().getSimpleName());
                transaction.rollback();
            }
        }
    }
}
