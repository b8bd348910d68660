package io.concord.server.http.history;

import java.util.concurrent.CompletionStage;
import jakarta.ws.rs.Consumes;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.ws.rs.core.MediaType;
import io.concord.server.config.NodeConfig;
import jakarta.ws.rs.POST;
import java.nio.file.Path;
import jakarta.ws.rs.core.Response;
import io.concord.core.protocol.Routes;
import io.concord.server.service.StoreService;
/** Moves all entries of a prefix to another prefix in one commit. */
@Path(Routes.MOVE)
@Dependent
public class MoveResource extends EditResource {
    @Inject
    public MoveResource(StoreService store, NodeConfig config) {
        super(store, config);
    }

    @POST
    @Consumes(MediaType.WILDCARD)
    public CompletionStage<Response> move() {
        return CopyResource.copy(this, true);
    }
}
