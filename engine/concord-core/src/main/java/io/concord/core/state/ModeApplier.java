package io.concord.core.state;

import io.concord.core.model.Namespace;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.Operation;
import io.concord.core.operation.Transaction;

/** Changes the {@link CacheModes} in a draft. */
final class ModeApplier {
    private final Draft draft;
    private final DraftInvalidations invalidations;

    ModeApplier(Draft draft) {
        this.draft = draft;
        this.invalidations = draft.entries().invalidations();
    }

    /** Makes a cache relayed if only clients that know notices have used it for a while. */
    void enterIfUnshared(Namespace cache) {
        var now = invalidations.current();
        if (now.modes().areOn()
                && now.modes().isLogged(cache)
                && now.subscribers().has(cache)
                && !now.modes().wasSharedLately(cache, draft.moment().timeMillis())
                && !draft.contents().leftovers(cache).exist()
                && now.subscribers().all(cache, Subscriber::relayed)) {
            enter(cache);
        }
    }

    /** Only the leader knows that no client reads the entries any more. If it is wrong, the next shared load ends the mode again. */
    void enterWithLeftovers(Namespace cache) {
        if (invalidations.current().mayUnshare(cache)) {
            enter(cache);
        }
    }

    private void enter(Namespace cache) {
        invalidations.replace(invalidations.current().modes().relayed(cache));
        invalidations.ofMode(cache);
    }

    /** Lets an eviction through the log be the last one. */
    void afterEviction(Operation operation) {
        if (operation instanceof Transaction transaction) {
            transaction.steps().forEach(this::afterEviction);
        } else if (operation instanceof DataOperation.Delete || operation instanceof DataOperation.Invalidate) {
            enterIfUnshared(((DataOperation.OnEntry) operation).at().namespace());
        } else if (operation instanceof DataOperation.DeleteRange range) {
            enterIfUnshared(range.namespace());
        }
    }

    /** Logs the leaving caches whose writers have confirmed this stamp. */
    void finishLeaving(long confirmed) {
        invalidations
                .current()
                .modes()
                .leaving()
                .takeWhile(stamp -> stamp <= confirmed)
                .forEachValue(invalidations::log);
    }
}
