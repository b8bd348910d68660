package io.concord.spring.session;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.concord.client.RefusedException;
import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The save of one session. It may take several attempts, each of which is one transaction.
 *
 * @param users finds the name of the user of a session
 */
record SessionSave(SessionStore store, ConcordSession session, Function<StoredSession, String> users) {
    private static final System.Logger LOG = System.getLogger(SessionSave.class.getName());

    /** Returns whether the save has ended. Otherwise the session is prepared for another attempt. */
    CompletableFuture<Boolean> attempt() {
        return session.inTurn(() -> session.next(store.keys()).map(this::write).orElseGet(() -> completedFuture(true)));
    }

    private CompletableFuture<Boolean> write(StoredSession next) {
        var before = session.stored();
        var named = next.attributes().equals(before.attributes()) ? next : next.withUser(users.apply(next));
        return store.save(before, named)
                .thenCompose(saved -> {
                    saved.ifPresent(session::saved);
                    return saved.isPresent() ? completedFuture(true) : afterConflict(before, next);
                })
                .exceptionallyCompose(this::afterFailure);
    }

    private CompletableFuture<Boolean> afterConflict(StoredSession before, StoredSession next) {
        return store.find(before.id()).thenCompose(fresh -> {
            if (fresh.isPresent()) {
                session.rebase(fresh.get());
                return completedFuture(false);
            }
            return before.id().equals(next.id())
                    ? completedFuture(dropped())
                    : store.hasMoved(before.id()).thenApply(hasMoved -> hasMoved ? secondLogin() : dropped());
        });
    }

    /**
     * Two requests have changed the id, as after a double click on the login button, and the browser may keep either. This one gets a
     * copy, with nothing of the other login: the old id may be known to an attacker.
     */
    private boolean secondLogin() {
        session.detach();
        return false;
    }

    private static boolean dropped() {
        LOG.log(Level.DEBUG, "the changes of a request are not saved, because its session has ended or has a new id");
        return true;
    }

    /** Only the cluster knows its limits, so a value is given up after a refusal. */
    private CompletableFuture<Boolean> afterFailure(Throwable failure) {
        return failure.getCause() instanceof RefusedException refusal
                        && refusal.code().equals("too-large")
                        && session.dropLargest(withoutKey(refusal))
                ? completedFuture(false)
                : failedFuture(failure);
    }

    /** The key has the id of the session, which must not get into the log. */
    private static String withoutKey(RefusedException refusal) {
        return String.valueOf(refusal.getMessage()).replaceFirst(" of '.*'", "");
    }
}
