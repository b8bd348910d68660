package io.concord.transport;

import io.concord.core.operation.DataOperation;
import io.concord.core.protocol.Routes;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.telemetry.OperationEvent.Kind;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Names operations and requests for listeners. The upkeep of subscriptions and loans has no kind, and is not reported. */
final class OperationKinds {
    private static final Map<Class<?>, Kind> BY_TYPE = Map.ofEntries(
            Map.entry(BatchOperation.Get.class, Kind.GET),
            Map.entry(BatchOperation.GetIfChanged.class, Kind.GET),
            Map.entry(BatchOperation.Contains.class, Kind.GET),
            Map.entry(BatchOperation.Claim.class, Kind.GET),
            Map.entry(DataOperation.GetAndTouch.class, Kind.GET),
            Map.entry(BatchOperation.Scan.class, Kind.LIST),
            Map.entry(DataOperation.Put.class, Kind.PUT),
            Map.entry(DataOperation.Fill.class, Kind.PUT),
            Map.entry(DataOperation.Replace.class, Kind.PUT),
            Map.entry(DataOperation.Delete.class, Kind.DELETE),
            Map.entry(DataOperation.DeleteRange.class, Kind.DELETE),
            Map.entry(DataOperation.DeleteTagged.class, Kind.DELETE),
            Map.entry(DataOperation.Increment.class, Kind.INCREMENT),
            Map.entry(DataOperation.Touch.class, Kind.TOUCH),
            Map.entry(DataOperation.Invalidate.class, Kind.EVICT),
            Map.entry(DataOperation.CreateNamespace.class, Kind.NAMESPACE),
            Map.entry(DataOperation.OpenCache.class, Kind.NAMESPACE),
            Map.entry(DataOperation.DestroyNamespace.class, Kind.NAMESPACE),
            Map.entry(DataOperation.GrantLease.class, Kind.LEASE),
            Map.entry(DataOperation.KeepLease.class, Kind.LEASE),
            Map.entry(DataOperation.RevokeLease.class, Kind.LEASE));

    private static final Map<String, Kind> BY_RESOURCE = Map.ofEntries(
            Map.entry(resource(Routes.KV), Kind.LIST),
            Map.entry(resource(Routes.TRANSACTIONS), Kind.TRANSACTION),
            Map.entry(resource(Routes.LEASES), Kind.LEASE),
            Map.entry(resource(Routes.LOCK), Kind.LOCK),
            Map.entry(resource(Routes.SEMAPHORE), Kind.LOCK),
            Map.entry(resource(Routes.ELECTION), Kind.LOCK),
            Map.entry(resource(Routes.SERVICES), Kind.SERVICE),
            Map.entry(resource(Routes.HISTORY), Kind.HISTORY),
            Map.entry(resource(Routes.DIFF), Kind.HISTORY),
            Map.entry(resource(Routes.UNDO), Kind.EDIT),
            Map.entry(resource(Routes.IMPORT), Kind.EDIT),
            Map.entry(resource(Routes.COPY), Kind.EDIT),
            Map.entry(resource(Routes.MOVE), Kind.EDIT));

    private OperationKinds() {}

    static @Nullable Kind of(BatchOperation operation) {
        return BY_TYPE.get(
                operation instanceof BatchOperation.Write write ? write.change().getClass() : operation.getClass());
    }

    static @Nullable Kind of(Request request) {
        return BY_RESOURCE.get(resource(request.target()));
    }

    /** Returns the segment after {@code /v1}. */
    private static String resource(String target) {
        return target.split("[/?]", 4)[2];
    }
}
