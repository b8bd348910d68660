package io.concord.server.http.flags;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.core.access.Permission;
import io.concord.core.access.Verb;
import io.concord.core.flags.Attributes;
import io.concord.core.flags.Budget;
import io.concord.core.model.Entry;
import io.concord.core.model.EntryName;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.Headers;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.server.config.NodeConfig;
import io.concord.server.http.entries.EntryResponses;
import io.concord.server.http.entries.StoreResource;
import io.concord.server.http.flags.OfrepJson.Failure;
import io.concord.server.http.json.JsonBody;
import io.concord.server.http.json.JsonMembers;
import io.concord.server.http.requests.Query;
import io.concord.server.http.requests.Requests;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.StoreService;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/** Evaluates flags by OpenFeature's remote evaluation protocol (OFREP 0.3), which has providers for many languages. */
@Path(Routes.OFREP_FLAGS)
@Dependent
public class OfrepResource extends StoreResource {

    /** The name of the flag in a request for all flags. */
    private static final String ALL = "";

    private static final int FLAGS_MAX = 10_000;
    private static final Set<String> PARAMETERS =
            Set.of(QueryParameters.PREFIX, QueryParameters.CONSISTENCY, QueryParameters.TIMEOUT);

    private final EvaluationThread thread;

    @Inject
    public OfrepResource(StoreService store, NodeConfig config, EvaluationThread thread) {
        super(store, config);
        this.thread = thread;
    }

    @POST
    @Path("{flag: .+}")
    @Consumes(MediaType.WILDCARD)
    public CompletionStage<Response> resolveFlag(@PathParam("flag") String name, InputStream body) {
        return answer(query(PARAMETERS), name, body, (flags, context) -> {
            var result = flags.find(name)
                    .filter(entry -> StoredFlags.isFlag(name))
                    .map(entry -> evaluated(flags, entry, context))
                    .orElseGet(() -> OfrepJson.failure(name, Failure.FLAG_NOT_FOUND, flags.missing(name)));
            return OfrepJson.isFailure(result)
                    ? OfrepJson.refusal(result)
                    : EntryResponses.json(result)
                            .header(Headers.REVISION, flags.view().revision())
                            .build();
        });
    }

    @POST
    @Consumes(MediaType.WILDCARD)
    public CompletionStage<Response> resolveFlags(InputStream body) {
        var query = query(PARAMETERS, HttpHeaders.IF_NONE_MATCH);
        var knownTags = Requests.list(request, HttpHeaders.IF_NONE_MATCH).orElse("");
        return answer(query, ALL, body, (flags, context) -> {
            var entries = flags.view().range(Namespace.DEFAULT, KeyRange.prefix(StoredFlags.prefix(query)));
            if (entries.count() > FLAGS_MAX) {
                return OfrepJson.refusal(OfrepJson.failure(
                        ALL,
                        Failure.GENERAL,
                        "the prefix has " + entries.count() + " flags; the limit is " + FLAGS_MAX
                                + ". Evaluate single flags"));
            }
            var results = JSON.createArrayBuilder();
            for (var entry : entries) {
                if (StoredFlags.isFlag(flags.nameOf(entry))) {
                    results.add(evaluated(flags, entry, context));
                }
            }
            return tagged(JSON.createObjectBuilder().add("flags", results).build(), knownTags)
                    .header(Headers.REVISION, flags.view().revision())
                    .build();
        });
    }

    /** The tag is a digest of the results and not a revision, because they also depend on the context and the time. */
    private static Response.ResponseBuilder tagged(JsonObject results, String knownTags) {
        var tag = "\"" + UUID.nameUUIDFromBytes(results.toString().getBytes(StandardCharsets.UTF_8)) + "\"";
        var response = knownTags.contains(tag)
                ? Response.notModified().header(HttpHeaders.CACHE_CONTROL, "no-store")
                : EntryResponses.json(results);
        return response.header(HttpHeaders.ETAG, tag);
    }

    private JsonObject evaluated(StoredFlags flags, Entry entry, Attributes context) {
        var name = flags.nameOf(entry);
        try {
            var flag = flags.compiled(entry, thread.compiled());
            thread.compiled().budget().beginStep();
            var evaluation = flag.evaluate(context, System::currentTimeMillis);
            flags.spendAnswer(flag, evaluation);
            return OfrepJson.evaluation(flag, evaluation);
        } catch (Budget.ExceededException e) {
            return OfrepJson.failure(name, Failure.GENERAL, StoredFlags.tooComplex(e));
        }
    }

    private CompletionStage<Response> answer(
            Query query, String name, InputStream body, BiFunction<StoredFlags, Attributes, Response> evaluation) {
        var caller = caller();
        var prefix = StoredFlags.prefix(query);
        var permission = reading(prefix, name);
        // Before the body is read.
        store.require(caller, List.of(permission), requests.deadline(query));
        String context;
        try {
            context = context(body);
        } catch (RequestFailure e) {
            return CompletableFuture.completedFuture(invalidContext(name, e));
        }
        var deadline = requests.deadline(query);
        return requests.view(request, query, permission)
                .thenCompose(view -> thread.runBefore(deadline, () -> {
                    var flags = new StoredFlags(view, prefix, store.access(), caller);
                    Attributes attributes;
                    try {
                        attributes = flags.attributes(context);
                    } catch (RequestFailure | Budget.ExceededException e) {
                        return invalidContext(name, e);
                    }
                    thread.compiled().budget().beginRequest();
                    return evaluation.apply(flags, attributes);
                }));
    }

    private static Permission reading(String prefix, String name) {
        return name.equals(ALL)
                ? Permission.of(Verb.READ, Namespace.DEFAULT, KeyRange.prefix(prefix))
                : Permission.of(Verb.READ, new EntryName(Namespace.DEFAULT, new Key(prefix + name)));
    }

    /** Returns the context as text. Providers leave it out if the caller gives none. */
    private String context(InputStream body) {
        return JsonBody.readOptional(request, body, StoredFlags.CONTEXT_BYTES_MAX)
                .map(json -> json.getOrDefault("context", JsonValue.NULL))
                .filter(context -> !context.equals(JsonValue.NULL))
                .map(context -> JsonMembers.object(context, "'context'").toString())
                .orElse("{}");
    }

    /** Rethrows a failure that has another status than 400, such as that of a body that is too large. */
    private static Response invalidContext(String name, RuntimeException cause) {
        if (cause instanceof RequestFailure failure && failure.code() != ErrorCode.INVALID_REQUEST) {
            throw failure;
        }
        return OfrepJson.refusal(OfrepJson.failure(name, Failure.INVALID_CONTEXT, cause.getMessage()));
    }
}
