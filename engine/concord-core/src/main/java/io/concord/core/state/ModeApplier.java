package io.concord.core.state;

import io.concord.core.model.CacheKeys;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.Operation;
import io.concord.core.operation.Transaction;

/** Changes the {@link CacheModes} in a draft. */
final class ModeApplier {
    private static final KeyRange MARKS = KeyRange.prefix(CacheKeys.MARK_PREFIX);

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
                && hasNoEntries(cache)
                && now.subscribers().areRelayed(cache)) {
            invalidations.replace(now.modes().relayed(cache));
            invalidations.ofMode(cache);
        }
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

    private boolean hasNoEntries(Namespace cache) {
        var space = draft.contents().space(cache);
        return space == null || hasNoEntries(space);
    }

    /** Returns whether a namespace has neither shared values nor marks. */
    static boolean hasNoEntries(Space space) {
        return space.entries().size() == space.sizes().plain().entries()
                && space.in(MARKS).isEmpty();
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
