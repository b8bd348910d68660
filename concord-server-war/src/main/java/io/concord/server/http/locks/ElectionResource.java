package io.concord.server.http.locks;

import io.concord.core.model.EntryName;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.model.Value;
import io.concord.core.protocol.Routes;
import io.concord.server.config.NodeConfig;
import io.concord.server.http.entries.ValueReader;
import io.concord.server.http.requests.Query;
import io.concord.server.service.StoreService;
import io.concord.server.service.locks.LockName;
import io.concord.server.service.locks.LockService;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.ws.rs.Path;
import java.io.InputStream;

/** An election. Each candidate brings a value, and observers see that of the leader. */
@Path(Routes.ELECTION)
@Dependent
public class ElectionResource extends QueueResource {
    @Inject
    public ElectionResource(StoreService store, LockService locks, NodeConfig config) {
        super(LockName.Kind.ELECTION, store, locks, config);
    }

    @Override
    Value value(LockName name, Query query, InputStream body) {
        // Before the body is read, so that a client without permission uploads nothing.
        store.requireChanging(caller(), requests.deadline(query));
        var at = new EntryName(Namespace.DEFAULT, new Key(name.prefix() + name.name()));
        return new ValueReader(store).read(request, body, at);
    }
}
