package io.concord.server.http.cluster;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.core.backup.SavedTokens;
import io.concord.core.command.AdministrationOutcome;
import io.concord.core.format.FormatException;
import io.concord.core.protocol.Routes;
import io.concord.server.config.NodeConfig;
import io.concord.server.http.entries.EntryResponses;
import io.concord.server.http.entries.StoreResource;
import io.concord.server.http.json.JsonBody;
import io.concord.server.http.json.JsonMembers;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.StoreService;
import io.concord.server.service.TokenService;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.Base64;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Makes the tokens of a backup valid again, one part at a time. */
@Path(Routes.CLUSTER_RESTORE_TOKENS)
@Dependent
public class TokenRestoreResource extends StoreResource {
    private static final int JSON_BYTES_MAX = 1024 * 1024;
    private static final String PART = "part";

    private final TokenService tokens;

    @Inject
    public TokenRestoreResource(TokenService tokens, StoreService store, NodeConfig config) {
        super(store, config);
        this.tokens = tokens;
    }

    @POST
    @Consumes(MediaType.WILDCARD)
    public CompletionStage<Response> restoreTokens(InputStream body) {
        var write = requests.write(request, administratorsQuery());
        var saved = part(JsonBody.read(request, body, JSON_BYTES_MAX));
        return tokens.restore(write, saved)
                .thenApply(reply -> responses.answered(
                        reply,
                        write,
                        "the tokens",
                        (AdministrationOutcome.TokensRestored restored) -> counts(saved, restored)));
    }

    private static SavedTokens part(JsonObject body) {
        JsonMembers.requireKnown(body, "the tokens of a backup", Set.of(PART));
        var text = JsonMembers.string(body, PART);
        try {
            return SavedTokens.decode(Base64.getDecoder().decode(text));
        } catch (FormatException | IllegalArgumentException e) {
            throw RequestFailure.invalid(
                    "'" + PART + "' must be a frame with tokens from a backup, in base64: " + e.getMessage());
        }
    }

    private static Response.ResponseBuilder counts(SavedTokens saved, AdministrationOutcome.TokensRestored restored) {
        var body = JSON.createObjectBuilder()
                .add("valid", restored.valid())
                .add("ended", restored.ended())
                .add("leftOut", saved.tokens().size() - restored.valid() - restored.ended());
        return EntryResponses.json(body, restored.revision());
    }
}
