package io.concord.server.http.entries;

import io.concord.core.protocol.Routes;
import io.concord.server.config.NodeConfig;
import io.concord.server.service.StoreService;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.concurrent.CompletionStage;

/**
 * The value of one entry, for generated clients. They encode each {@code /} of a key in a path, and they need one type of answer for
 * each operation, but {@code GET /v1/kv} also answers with lists.
 */
@Path(Routes.VALUE)
@Dependent
public class ValueResource extends StoreResource {
    @Inject
    public ValueResource(StoreService store, NodeConfig config) {
        super(store, config);
    }

    @GET
    public CompletionStage<Response> get() {
        return EntryResource.read(this, query -> EntryPath.of(Routes.KV, query).entry());
    }
}
