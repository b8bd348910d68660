package io.concord.server.http.access;

import static io.concord.server.json.JsonFactory.JSON;
import static io.concord.server.json.JsonFactory.array;

import io.concord.core.command.Administration;
import io.concord.core.command.AdministrationOutcome;
import io.concord.core.protocol.Routes;
import io.concord.core.token.TokenId;
import io.concord.server.config.NodeConfig;
import io.concord.server.http.entries.EntryResponses;
import io.concord.server.http.entries.StoreResource;
import io.concord.server.service.StoreService;
import io.concord.server.service.TokenService;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.concurrent.CompletionStage;

/** The signing keys of Concord's own tokens. Only administrators rotate, list and remove them. */
@Path(Routes.TOKEN_KEYS)
@Dependent
public class TokenKeyResource extends StoreResource {
    private static final String ABOUT = "the signing key";

    private final TokenService tokens;

    @Inject
    public TokenKeyResource(TokenService tokens, StoreService store, NodeConfig config) {
        super(store, config);
        this.tokens = tokens;
    }

    @POST
    public CompletionStage<Response> rotateKeys() {
        var write = requests.write(request, administratorsQuery());
        return tokens.rotate(write)
                .thenApply(reply ->
                        responses.answered(reply, write, ABOUT, (AdministrationOutcome.SigningKeyAdded added) -> {
                            var body = JSON.createObjectBuilder()
                                    .add("id", added.id().text());
                            return EntryResponses.json(body, added.revision()).status(Response.Status.CREATED);
                        }));
    }

    @GET
    public CompletionStage<Response> listKeys() {
        return administratorsView()
                .thenApply(
                        view -> EntryResponses.listed(view, "keys", array(view.signingKeys(), TokenJson::described)));
    }

    @DELETE
    @Path("{id}")
    public CompletionStage<Response> removeKey(@PathParam("id") String id) {
        return carryOut(
                requests.write(request, administratorsQuery()),
                new Administration.RemoveSigningKey(new TokenId(id)),
                ABOUT,
                (AdministrationOutcome.SigningKeyRemoved removed) ->
                        EntryResponses.done(removed.existed(), removed.revision(), "there is no such signing key"));
    }
}
