package io.concord.core.state;

import io.concord.core.command.Command;
import io.concord.core.model.Limits;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Subscribe;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Adds, suspends and removes subscribers in a draft. */
final class SubscriberApplier {
    static final int SUBSCRIBERS_MAX = 1_000;

    /** Subscribed namespaces need not exist, so their number needs a limit of its own. */
    private static final int CACHES_MAX = 2 * Limits.NAMESPACES_MAX;

    private final Draft draft;
    private final DraftInvalidations invalidations;

    SubscriberApplier(Draft draft) {
        this.draft = draft;
        this.invalidations = draft.entries().invalidations();
    }

    /** Returns the id for {@link DataOutcome.Subscribed}. */
    long subscribe(Subscribe request) {
        var known = request.subscriber() == Subscribe.JOIN
                ? joining(request)
                : subscribers().find(request.subscriber(), draft.moment().author(), request.client());
        if (known == null) {
            return DataOutcome.Subscribed.NONE;
        }
        if (request.leaves()) {
            remove(known);
            return DataOutcome.Subscribed.NONE;
        }
        var grown = known.with(request.namespaces());
        if (known.suspended()
                || grown.namespaces().size() > Subscribe.NAMESPACES_MAX
                || invalidations.current().caches().size() > CACHES_MAX) {
            return DataOutcome.Subscribed.NONE;
        }
        request.namespaces().forEach(invalidations::open);
        invalidations.replace(subscribers().with(grown));
        return grown.id();
    }

    private @Nullable Subscriber joining(Subscribe request) {
        return subscribers().byId().size() < SUBSCRIBERS_MAX
                ? new Subscriber(
                        subscribers().lastId() + 1,
                        draft.moment().author(),
                        request.client(),
                        List.of(),
                        draft.before().stamp(),
                        false)
                : null;
    }

    void dismiss(Command.Dismiss dismiss) {
        for (long id : dismiss.removed()) {
            var known = subscribers().byId().get(id);
            if (known != null && known.suspended()) {
                remove(known);
            }
        }
        for (long id : dismiss.suspended()) {
            var known = subscribers().byId().get(id);
            if (known != null) {
                invalidations.replace(subscribers().with(known.asSuspended()));
            }
        }
    }

    private void remove(Subscriber subscriber) {
        invalidations.replace(subscribers().without(subscriber.id()));
        for (var namespace : subscriber.namespaces()) {
            if (!subscribers().has(namespace) && draft.contents().space(namespace) == null) {
                invalidations.destroy(namespace);
            }
        }
    }

    private Subscribers subscribers() {
        return invalidations.current().subscribers();
    }
}
