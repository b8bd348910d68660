package io.concord.server.service;

import io.concord.core.access.Permission;
import io.concord.core.access.Verb;
import io.concord.core.command.Administration;
import io.concord.core.command.Edit;
import io.concord.core.model.EntryName;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.Hold;
import io.concord.core.operation.Operation;
import io.concord.core.operation.Subscribe;
import io.concord.core.operation.Transaction;
import java.util.ArrayList;
import java.util.List;

/**
 * Returns the permissions that a caller needs for an operation, whatever the store holds: for both branches of a transaction, and
 * for everything that its answer could reveal. Conditions, previous entries and returned numbers reveal contents, so they need
 * permission to read. Whether a write created its entry, or a delete found one, needs no further permission.
 */
final class OperationPermissions implements DataOperation.Handler<List<Permission>> {
    private static final OperationPermissions INSTANCE = new OperationPermissions();
    private static final List<Permission> ADMINISTRATION = List.of(Permission.everything(Verb.ADMIN));

    private OperationPermissions() {}

    static List<Permission> of(Operation operation) {
        if (operation instanceof Edit edit) {
            return edit.accept(new EditPermissions());
        }
        if (operation instanceof Administration.SetMaxAge set) {
            return List.of(
                    Permission.whole(Verb.WRITE, set.namespace()), Permission.whole(Verb.DELETE, set.namespace()));
        }
        return operation instanceof DataOperation data ? data.accept(INSTANCE) : ADMINISTRATION;
    }

    /** Returns the permissions for a dry run: to read everything that the transaction or edit names. */
    static List<Permission> ofDryRun(Operation operation) {
        return of(operation).stream().map(OperationPermissions::reading).toList();
    }

    /** Returns the permissions for a put whose value has not been read yet. */
    static List<Permission> ofPut(EntryName at, Precondition precondition, boolean returning) {
        return changing(Verb.WRITE, at, isCondition(precondition) || returning);
    }

    private static Permission reading(Permission permission) {
        if (permission instanceof Permission.OneKey one) {
            return Permission.of(Verb.READ, one.at());
        }
        return permission instanceof Permission.Keys range
                ? new Permission.Keys(Verb.READ, range.namespace(), range.keys())
                : new Permission.Some(Verb.READ, ((Permission.Some) permission).namespace());
    }

    @Override
    public List<Permission> put(DataOperation.Put put) {
        return ofPut(put.at(), put.precondition(), put.returning());
    }

    @Override
    public List<Permission> fill(DataOperation.Fill fill) {
        return changing(Verb.WRITE, fill.at(), true);
    }

    /** A holder can delay the writers of its namespaces, so it must be one of them. */
    @Override
    public List<Permission> hold(Hold hold) {
        return toDelayWriters(hold.caches().stream().map(Hold.Cache::namespace).toList());
    }

    @Override
    public List<Permission> invalidate(DataOperation.Invalidate invalidate) {
        return delete(invalidate.asDelete());
    }

    @Override
    public List<Permission> subscribe(Subscribe subscribe) {
        return toDelayWriters(subscribe.namespaces());
    }

    static List<Permission> toDelayWriters(List<Namespace> namespaces) {
        var permissions = new ArrayList<>(List.of(Permission.anything(Verb.WRITE)));
        for (var namespace : namespaces) {
            permissions.add(Permission.whole(Verb.READ, namespace));
            permissions.add(Permission.whole(Verb.WRITE, namespace));
        }
        return permissions;
    }

    @Override
    public List<Permission> delete(DataOperation.Delete delete) {
        return changing(Verb.DELETE, delete.at(), isCondition(delete.precondition()) || delete.returning());
    }

    @Override
    public List<Permission> touch(DataOperation.Touch touch) {
        return changing(Verb.WRITE, touch.at(), isCondition(touch.precondition()));
    }

    /** Needs permission to read, too: the answer contains the number, and a refusal reveals that the value is none. */
    @Override
    public List<Permission> increment(DataOperation.Increment increment) {
        return changing(Verb.WRITE, increment.at(), true);
    }

    @Override
    public List<Permission> get(DataOperation.Get get) {
        return List.of(Permission.of(Verb.READ, get.at()));
    }

    @Override
    public List<Permission> range(DataOperation.Range range) {
        return List.of(Permission.of(Verb.READ, range.namespace(), range.keys()));
    }

    @Override
    public List<Permission> deleteRange(DataOperation.DeleteRange deleteRange) {
        return List.of(Permission.of(Verb.DELETE, deleteRange.namespace(), deleteRange.keys()));
    }

    /** Needs permission for all keys, because any key may have the tag. */
    @Override
    public List<Permission> deleteTagged(DataOperation.DeleteTagged deleteTagged) {
        if (!deleteTagged.within().isEmpty()) {
            return deleteTagged.within().stream()
                    .map(caches -> Permission.whole(Verb.DELETE, caches))
                    .toList();
        }
        return List.of(deleteTagged
                .namespace()
                .map(namespace -> Permission.whole(Verb.DELETE, namespace))
                .orElseGet(() -> Permission.everything(Verb.DELETE)));
    }

    @Override
    public List<Permission> transaction(Transaction transaction) {
        var permissions = new ArrayList<Permission>();
        transaction.comparisons().forEach(comparison -> permissions.add(Permission.of(Verb.READ, comparison.at())));
        transaction.steps().forEach(step -> permissions.addAll(step.accept(this)));
        // A transaction without keys still reveals the store's revision.
        return permissions.isEmpty() ? List.of(Permission.anything(Verb.READ)) : permissions;
    }

    /**
     * To use a namespace as it is, permission to write any of its keys is enough. Settings affect all entries, so they need
     * permission to write all keys.
     */
    @Override
    public List<Permission> createNamespace(DataOperation.CreateNamespace create) {
        return opening(
                create.namespace(),
                create.settings().isPresent() || create.evictable().isPresent());
    }

    @Override
    public List<Permission> openCache(DataOperation.OpenCache open) {
        return opening(open.namespace(), open.hasSettings());
    }

    private static List<Permission> opening(Namespace namespace, boolean hasSettings) {
        return List.of(hasSettings ? Permission.whole(Verb.WRITE, namespace) : Permission.some(Verb.WRITE, namespace));
    }

    @Override
    public List<Permission> destroyNamespace(DataOperation.DestroyNamespace destroy) {
        Namespace namespace = destroy.namespace();
        return List.of(Permission.whole(Verb.DELETE, namespace), Permission.whole(Verb.WRITE, namespace));
    }

    @Override
    public List<Permission> grantLease(DataOperation.GrantLease grant) {
        return List.of(Permission.anything(Verb.WRITE));
    }

    @Override
    public List<Permission> keepLease(DataOperation.KeepLease keep) {
        return List.of(Permission.anything(Verb.WRITE));
    }

    /**
     * Needs no permission to delete: clients that attached entries to the lease agreed that they end with it. The state machine
     * checks the owner of the lease.
     */
    @Override
    public List<Permission> revokeLease(DataOperation.RevokeLease revoke) {
        return List.of(Permission.anything(Verb.WRITE));
    }

    private static List<Permission> changing(Verb verb, EntryName at, boolean revealsEntry) {
        var change = Permission.of(verb, at);
        return revealsEntry ? List.of(change, Permission.of(Verb.READ, at)) : List.of(change);
    }

    private static boolean isCondition(Precondition precondition) {
        return !(precondition instanceof Precondition.None);
    }
}
