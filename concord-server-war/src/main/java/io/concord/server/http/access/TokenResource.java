package io.concord.server.http.access;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.core.command.AdministrationOutcome;
import io.concord.core.command.AdministrationRefusal;
import io.concord.core.protocol.Headers;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.core.state.KeyspaceView;
import io.concord.core.token.TokenId;
import io.concord.core.token.TokenText;
import io.concord.server.config.NodeConfig;
import io.concord.server.http.entries.EntryResponses;
import io.concord.server.http.entries.StoreResource;
import io.concord.server.http.json.JsonBody;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.StoreService;
import io.concord.server.service.TokenService;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Concord's own tokens. Only administrators create, list and revoke them. */
@Path(Routes.TOKENS)
@Dependent
public class TokenResource extends StoreResource {
    private static final int BODY_BYTES_MAX = 64 * 1024;
    private static final int PAGE_DEFAULT = 100;
    private static final int PAGE_MAX = 10_000;
    private static final Set<String> LIST_PARAMETERS =
            Set.of(QueryParameters.TIMEOUT, QueryParameters.LIMIT, QueryParameters.CURSOR);
    private static final String ABOUT = "the token";

    private final TokenService tokens;

    @Inject
    public TokenResource(TokenService tokens, StoreService store, NodeConfig config) {
        super(store, config);
        this.tokens = tokens;
    }

    @POST
    @Consumes(MediaType.WILDCARD)
    public CompletionStage<Response> createToken(InputStream body) {
        var write = requests.write(request, administratorsQuery());
        var wanted = TokenJson.read(JsonBody.read(request, body, BODY_BYTES_MAX));
        return tokens.create(write, wanted.bearer(), wanted.lifetimeSeconds())
                .thenApply(minted -> responses.answered(
                        minted.reply(), write, ABOUT, (AdministrationOutcome.TokenRecorded recorded) -> {
                            var object = TokenJson.minted(
                                    wanted.bearer(), recorded, minted.token().orElseThrow());
                            return EntryResponses.json(object, recorded.revision())
                                    .status(Response.Status.CREATED);
                        }));
    }

    @GET
    public CompletionStage<Response> listTokens() {
        var query = query(LIST_PARAMETERS);
        int limit = query.count(QueryParameters.LIMIT, PAGE_DEFAULT, PAGE_MAX);
        var after = query.single(QueryParameters.CURSOR).map(TokenId::new);
        return store.readAsAdministrator(caller(), requests.deadline(query))
                .thenApply(view -> page(view, after, limit));
    }

    private static Response page(KeyspaceView view, Optional<TokenId> after, int limit) {
        var array = JSON.createArrayBuilder();
        var body = JSON.createObjectBuilder().add("revision", view.revision());
        int left = limit;
        TokenId last = null;
        for (var token : after.map(view::tokensAfter).orElseGet(view::tokens)) {
            if (left-- == 0 && last != null) {
                body.add("cursor", last.text());
                break;
            }
            array.add(TokenJson.described(view, token));
            last = token.id();
        }
        return EntryResponses.json(body.add("tokens", array), view.revision()).build();
    }

    @GET
    @Path("{id: (?!keys$|revocations$)[^/]+}")
    public CompletionStage<Response> getToken(@PathParam("id") String id) {
        var wanted = new TokenId(id);
        return administratorsView()
                .thenApply(view -> view.token(wanted)
                        .map(token -> EntryResponses.json(TokenJson.described(view, token), view.revision())
                                .build())
                        .orElseGet(() -> EntryResponses.refused(
                                view, new AdministrationRefusal.TokenMissing(view.revision(), wanted))));
    }

    @DELETE
    @Path("{id: (?!keys$|revocations$)[^/]+}")
    public CompletionStage<Response> revokeToken(@PathParam("id") String id) {
        var write = requests.write(request, administratorsQuery());
        if (TokenText.find(id).isPresent()) {
            throw RequestFailure.invalid("the path has a token in place of its id, and the token is not revoked;"
                    + " send it as 'tokenId' to POST " + Routes.REVOCATIONS + ", or use 'concord token revoke'");
        }
        return tokens.revoke(write, new TokenId(id))
                .thenApply(reply -> responses.answered(
                        reply,
                        write,
                        ABOUT,
                        outcome -> Response.noContent().header(Headers.REVISION, outcome.revision())));
    }
}
