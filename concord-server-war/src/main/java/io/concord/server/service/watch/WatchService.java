package io.concord.server.service.watch;

import io.concord.core.protocol.ErrorCode;
import io.concord.core.state.KeyspaceView;
import io.concord.server.service.AccessControl;
import io.concord.server.service.Caller;
import io.concord.server.service.Deadline;
import io.concord.server.service.ReplicatedLog;
import io.concord.server.service.RequestFailure;
import java.time.Clock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Admits watches and determines the revision at which each begins. */
public final class WatchService {
    private final ReplicatedLog log;
    private final WatchHub hub;
    private final Clock clock;
    private final AccessControl access;

    public WatchService(ReplicatedLog log, WatchHub hub, Clock clock, AccessControl access) {
        this.access = access;
        this.log = log;
        this.hub = hub;
        this.clock = clock;
    }

    /**
     * Begins a watch. Completes once the connection is open; fails with {@link RequestFailure} before it is opened. Without a
     * requested revision, the watch begins after every write that was acknowledged anywhere before this call. If this node does
     * not know the requested revision yet, the call waits for it, provided that the cluster has it or it is the next one.
     *
     * @param identity whose watches are counted together
     * @param sinks opens the connection; called after all checks
     */
    public CompletionStage<Void> watch(
            Caller caller, Object identity, WatchRequest request, Deadline deadline, Supplier<WatchSink> sinks) {
        WatchPlaces.Place place;
        try {
            requireLasting(caller);
            place = hub.reserve(identity);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
        return firstRevision(caller, request, deadline)
                .thenAccept(first -> hub.open(request.filter(), first.permit(), sinks.get(), first.revision(), place))
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        place.release();
                    }
                });
    }

    /**
     * Refuses an expired token. The container accepts it for a moment longer because clocks differ, but the watch would end at
     * once.
     */
    private void requireLasting(Caller caller) {
        if (caller.hasExpired(clock.instant())) {
            throw new RequestFailure(ErrorCode.UNAUTHORIZED, "the token has expired; get another one");
        }
    }

    /** The first revision of a watch, and the permission for it. */
    private record Beginning(long revision, WatchPermit permit) {}

    private CompletionStage<Beginning> firstRevision(Caller caller, WatchRequest request, Deadline deadline) {
        var asked = request.fromRevision();
        KeyspaceView local;
        try {
            local = caller.admittedTo(log.staleView());
        } catch (RequestFailure e) {
            return CompletableFuture.failedFuture(e);
        }
        if (asked.isPresent()
                && asked.getAsLong() <= local.revision() + 1
                && access.allows(caller, local.rules(), request.permissions())) {
            return CompletableFuture.completedFuture(local)
                    .thenApply(view -> access.admit(caller, view, request.permissions()))
                    .thenApply(view ->
                            beginning(caller, request, requireKnown(asked.getAsLong(), request.filter(), view), view));
        }
        return log.linearizableView(deadline)
                .thenApply(view -> access.admit(caller, view, request.permissions()))
                .thenApply(view -> beginning(
                        caller,
                        request,
                        asked.isEmpty() ? view.revision() + 1 : requireKnown(asked.getAsLong(), request.filter(), view),
                        view));
    }

    private Beginning beginning(Caller caller, WatchRequest request, long revision, KeyspaceView view) {
        return new Beginning(
                revision,
                new WatchPermit(
                        caller, access, request.permissions(), view.rules().revision()));
    }

    private static long requireKnown(long revision, WatchFilter filter, KeyspaceView view) {
        if (revision > view.revision() + 1) {
            throw RequestFailure.invalid("revision " + revision + " is in the future; the store is at "
                    + view.revision() + ", and a watch can begin at the next revision at the latest");
        }
        var oldest = view.retainedCommits()
                .oldestRevision(filter.namespace(), filter.selection().range());
        if (revision < oldest) {
            throw new CompactedException(revision, oldest);
        }
        return revision;
    }
}
