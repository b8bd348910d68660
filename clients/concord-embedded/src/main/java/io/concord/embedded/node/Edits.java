package io.concord.embedded.node;

import io.concord.core.command.Administration;
import io.concord.core.history.HistoryPolicy;
import io.concord.core.history.StoredPolicy;
import io.concord.core.model.Entry;
import io.concord.core.model.EntryName;
import io.concord.core.model.Evictable;
import io.concord.core.model.EvictionSettings;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Lifetime;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.model.RequestId;
import io.concord.core.model.Tags;
import io.concord.core.model.Value;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.Operation;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Refusal;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.state.KeyspaceView;
import io.concord.core.state.NamespaceSummary;
import io.concord.server.Node;
import io.concord.server.raft.requests.PauseWatch;
import io.concord.server.service.AccessControl;
import io.concord.server.service.Deadline;
import io.concord.server.service.MemoryGuard;
import io.concord.server.service.ReplicatedLog;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.StoreService;
import io.concord.server.service.WriteContext;
import io.concord.server.service.locks.LockName;
import io.concord.server.service.locks.LockQueue;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/** The changes that a test makes beside the clients. They are ordinary writes, but no {@link LogFaults} apply to them. */
final class Edits {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final ReplicatedLog log;
    private final StoreService store;
    private final PauseWatch pauses;

    Edits(Node node) {
        this.log = node.member().log();
        this.pauses = node.member().pauses();
        this.store = new StoreService(
                log,
                Clock.systemUTC(),
                node.service(StoreService.class).orElseThrow().limits(),
                new MemoryGuard(() -> 0, () -> Long.MAX_VALUE),
                new AccessControl(),
                node.member().cacheUse(),
                node.member().subscribers().confirmations());
    }

    void put(String key, String text) {
        var value = Value.of(text.getBytes(StandardCharsets.UTF_8), "text/plain; charset=utf-8");
        put(new EntryName(Namespace.DEFAULT, new Key(key)), value, Expiry.never(), Tags.NONE);
    }

    int removeHolders(LockName name) {
        var holders = LockQueue.in(log.localView(), name).holders();
        holders.forEach(holder -> delete(Namespace.DEFAULT, holder));
        return holders.size();
    }

    /** Undoes the differences from an earlier state. Entries that are the same are not written, so watchers get no event for them. */
    void reset(KeyspaceView mark, boolean keepNamespaces) {
        var now = log.localView();
        for (var space : now.namespaces()) {
            var namespace = space.namespace();
            if (mark.namespace(namespace).isPresent()) {
                deleteNewer(mark, now, namespace);
            } else if (keepNamespaces) {
                write(new DataOperation.DeleteRange(namespace, KeyRange.ALL, false));
            } else {
                write(new DataOperation.DestroyNamespace(namespace));
            }
        }
        for (var lease : now.leases()) {
            if (mark.lease(lease.id()).isEmpty()) {
                write(new DataOperation.RevokeLease(lease.id()));
            }
        }
        mark.namespaces().forEach(space -> restore(mark, space));
        resetAccess(mark, now);
        clearHistory(mark);
    }

    /** Returns the state for {@link #reset}. That cannot bring a history back, so the first test begins without one, too. */
    KeyspaceView mark() {
        clearHistory(log.localView());
        return log.localView();
    }

    /** Drops all earlier versions, and sets the policies of a state. Versions go when no policy keeps them. */
    private void clearHistory(KeyspaceView wanted) {
        var now = log.localView();
        if (now.historyView().size() > 0 || !policies(now).equals(policies(wanted))) {
            policies(now).forEach(policy -> write(new Administration.DeleteHistoryPolicy(policy.scope())));
            policies(wanted).forEach(policy -> write(new Administration.PutHistoryPolicy(policy)));
        }
    }

    private static List<HistoryPolicy> policies(KeyspaceView view) {
        return view.historyView().policies().stream().map(StoredPolicy::policy).toList();
    }

    private void deleteNewer(KeyspaceView mark, KeyspaceView now, Namespace namespace) {
        if (mark.namespace(namespace).orElseThrow().entries() == 0) {
            write(new DataOperation.DeleteRange(namespace, KeyRange.ALL, false));
            return;
        }
        for (var entry : now.range(namespace, KeyRange.ALL)) {
            if (mark.get(namespace, entry.key()).isEmpty()) {
                delete(namespace, entry);
            }
        }
    }

    /** Writes the changed and deleted entries again. One with a lease or of a lock stays deleted, because no client holds it. */
    private void restore(KeyspaceView mark, NamespaceSummary space) {
        var namespace = space.namespace();
        restoreSettings(space);
        var now = log.localView();
        for (var entry : mark.range(namespace, KeyRange.ALL)) {
            boolean isLock = namespace.equals(Namespace.DEFAULT)
                    && LockName.of(entry.key()).isPresent();
            if (!isLock
                    && !entry.lifetime().hasLease()
                    && !now.get(namespace, entry.key()).equals(Optional.of(entry))) {
                put(new EntryName(namespace, entry.key()), entry.value(), rest(entry.lifetime(), mark), entry.tags());
            }
        }
    }

    /** A cache that an application has first opened after the mark keeps its settings, because that application may still run. */
    private void restoreSettings(NamespaceSummary marked) {
        var namespace = marked.namespace();
        var now = log.localView().namespace(namespace);
        var found = now.map(NamespaceSummary::eviction).orElse(EvictionSettings.NONE);
        var wanted = marked.eviction();
        var settings = Optional.of(marked.operatorSettings());
        var statement = Optional.of(wanted.byOperator()).filter(evictable -> evictable != found.byOperator());
        if (statement.isPresent()
                || !now.map(NamespaceSummary::operatorSettings).equals(settings)) {
            write(new DataOperation.CreateNamespace(namespace, settings, false, statement));
        }
        var ofApplication = wanted.withOperator(Evictable.UNSET);
        if (!ofApplication.equals(EvictionSettings.NONE)
                && !ofApplication.equals(found.withOperator(Evictable.UNSET))) {
            write(new DataOperation.OpenCache(
                    namespace,
                    wanted.byApplication(),
                    Optional.of(wanted.entriesMax()),
                    Optional.of(wanted.bytesMax())));
        }
    }

    /** Returns the time to live that an entry had left at the mark. */
    private static Expiry rest(Lifetime lifetime, KeyspaceView mark) {
        return lifetime.hasDeadline()
                ? Expiry.after(Math.max(1, lifetime.deadlineMillis() - mark.timeMillis()))
                : Expiry.never();
    }

    private void resetAccess(KeyspaceView mark, KeyspaceView now) {
        for (var stored : now.rules()) {
            if (mark.rules().find(stored.rule().name()).isEmpty()) {
                write(new Administration.DeleteRule(stored.rule().name(), Precondition.none()));
            }
        }
        for (var stored : mark.rules()) {
            if (!now.rules().find(stored.rule().name()).equals(Optional.of(stored))) {
                write(new Administration.PutRule(stored.rule(), Precondition.none()));
            }
        }
        var earlier = new HashSet<Long>();
        mark.revocations().forEach(revocation -> earlier.add(revocation.id()));
        for (var revocation : now.revocations()) {
            if (!earlier.contains(revocation.id())) {
                write(new Administration.LiftRevocation(revocation.id()));
            }
        }
    }

    private void put(EntryName at, Value value, Expiry expiry, Tags tags) {
        var outcome = write(new DataOperation.Put(at, value, Precondition.none(), expiry, false, tags));
        if (outcome instanceof Refusal refusal) {
            throw new IllegalStateException("the store has refused the entry " + at + ": " + refusal);
        }
    }

    private void delete(Namespace namespace, Entry entry) {
        write(new DataOperation.Delete(new EntryName(namespace, entry.key()), Precondition.none(), false));
    }

    /** Returns the outcome. The refusal of a removal means that a client was faster. */
    private Outcome write(Operation operation) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        // The node refuses writes for a moment after a pause, such as a breakpoint in the test.
        while (pauses.causeNow().isPresent() && System.nanoTime() - end < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PauseWatch.BEAT_MILLIS));
        }
        var id = new RequestId(UUID.randomUUID().toString());
        return await(store.write(new WriteContext(RandomToken.ADMINISTRATOR, id, Deadline.in(TIMEOUT)), operation))
                .outcome();
    }

    static <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            if (e.getCause() instanceof RequestFailure known && known.code().effect() == ErrorCode.Effect.REFUSED) {
                throw known;
            }
            throw new IllegalStateException("the embedded node has failed: " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the thread was interrupted while it waited for the embedded node", e);
        }
    }
}
