package io.concord.server.http.access;

import static io.concord.server.json.JsonFactory.JSON;
import static io.concord.server.json.JsonFactory.array;

import io.concord.core.access.Rule;
import io.concord.core.access.StoredRule;
import io.concord.core.command.Administration;
import io.concord.core.command.AdministrationOutcome;
import io.concord.core.model.Precondition;
import io.concord.core.protocol.Headers;
import io.concord.core.protocol.Routes;
import io.concord.core.state.KeyspaceView;
import io.concord.server.config.NodeConfig;
import io.concord.server.http.entries.EntityTags;
import io.concord.server.http.entries.EntryResponses;
import io.concord.server.http.entries.ReadConditions;
import io.concord.server.http.entries.StoreResource;
import io.concord.server.http.json.JsonBody;
import io.concord.server.service.StoreService;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.concurrent.CompletionStage;

/** The access rules. Only administrators write, list and delete them. */
@Path(Routes.RULES)
@Dependent
public class RuleResource extends StoreResource {
    private static final int BODY_BYTES_MAX = 64 * 1024;

    @Inject
    public RuleResource(StoreService store, NodeConfig config) {
        super(store, config);
    }

    @GET
    public CompletionStage<Response> list() {
        return administratorsView().thenApply(view -> {
            var body = JSON.createObjectBuilder()
                    .add("rulesRevision", view.rules().revision())
                    .add("rules", array(view.rules(), RuleJson::described));
            return EntryResponses.json(body, view.revision()).build();
        });
    }

    @GET
    @Path("{name}")
    public CompletionStage<Response> get(@PathParam("name") String name) {
        Rule.requireName(name);
        var conditions = ReadConditions.of(request);
        return administratorsView(CONDITIONS)
                .thenApply(view -> view.rules()
                        .find(name)
                        .map(stored -> found(view, stored, conditions))
                        .orElseGet(() -> EntryResponses.notFound(missing(name), view.revision())
                                .build()));
    }

    private static Response found(KeyspaceView view, StoredRule stored, ReadConditions conditions) {
        if (conditions.exclude(stored.revision(), 0)) {
            return EntryResponses.excluded(subject(stored.rule().name()), stored.revision(), view);
        }
        var response = conditions.callerHas(stored.revision())
                ? EntryResponses.notModified().header(Headers.REVISION, view.revision())
                : EntryResponses.json(RuleJson.described(stored), view.revision());
        return response.header(HttpHeaders.ETAG, EntityTags.of(stored.revision()))
                .build();
    }

    @PUT
    @Path("{name}")
    @Consumes(MediaType.WILDCARD)
    public CompletionStage<Response> put(@PathParam("name") String name, InputStream body) {
        var write = requests.write(request, administratorsQuery(CONDITIONS));
        var precondition = precondition();
        var read = JsonBody.read(request, body, BODY_BYTES_MAX);
        var rule = RuleJson.read(Rule.requireName(name), read);
        var put = new Administration.PutRule(
                rule, precondition.equals(Precondition.none()) ? unchanged(read) : precondition);
        return carryOut(write, put, subject(name), (AdministrationOutcome.RulePut done) -> {
            var object = JSON.createObjectBuilder().add("name", name).add("revision", done.rulesRevision());
            return EntryResponses.json(object, done.revision())
                    .status(done.created() ? Response.Status.CREATED : Response.Status.OK)
                    .header(HttpHeaders.ETAG, EntityTags.of(done.rulesRevision()));
        });
    }

    @DELETE
    @Path("{name}")
    public CompletionStage<Response> delete(@PathParam("name") String name) {
        return carryOut(
                requests.write(request, administratorsQuery(CONDITIONS)),
                new Administration.DeleteRule(name, precondition()),
                subject(name),
                (AdministrationOutcome.RuleDeleted deleted) ->
                        EntryResponses.done(deleted.existed(), deleted.revision(), missing(name)));
    }

    /** Returns the condition for writing a rule. If the rule has a revision, it replaces only that revision. */
    private static Precondition unchanged(JsonObject rule) {
        var revision = RuleJson.revision(rule);
        return revision.isPresent() ? Precondition.revisionIn(revision.getAsLong()) : Precondition.none();
    }

    private static String subject(String name) {
        return "rule '" + name + "'";
    }

    private static String missing(String name) {
        return "there is no " + subject(name);
    }
}
