package io.concord.server.http.flags;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.core.access.Permission;
import io.concord.core.access.Verb;
import io.concord.core.flags.Attributes;
import io.concord.core.flags.Budget;
import io.concord.core.flags.FlagSet;
import io.concord.core.flags.SharedRules;
import io.concord.core.format.Utf8;
import io.concord.core.model.Entry;
import io.concord.core.model.EntryName;
import io.concord.core.model.Escaped;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.server.config.NodeConfig;
import io.concord.server.http.entries.EntryResponses;
import io.concord.server.http.entries.StoreResource;
import io.concord.server.http.json.JsonBody;
import io.concord.server.http.requests.Query;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.StoreService;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.StreamSupport;

/** The feature flags below a prefix of the default namespace. */
@Path(Routes.FLAGS)
@Dependent
public class FlagResource extends StoreResource {
    private static final String PREFIX_DEFAULT = "flags/";
    private static final int LIMIT_DEFAULT = 100;
    private static final int LIMIT_MAX = 1000;
    private static final int CONTEXT_BYTES_MAX = 64 * 1024;

    /** Room for a text of 1 MiB with its escapes. */
    private static final int PREVIEW_BYTES_MAX = 2 * 1024 * 1024;

    private static final Set<String> OF_ONE =
            Set.of(QueryParameters.FLAG, QueryParameters.PREFIX, QueryParameters.CONSISTENCY, QueryParameters.TIMEOUT);
    private static final Set<String> OF_LIST = Set.of(
            QueryParameters.PREFIX,
            QueryParameters.BELOW,
            QueryParameters.SEARCH,
            QueryParameters.CURSOR,
            QueryParameters.LIMIT,
            QueryParameters.CONSISTENCY,
            QueryParameters.TIMEOUT);

    private final FlagThread thread;

    @Inject
    public FlagResource(StoreService store, NodeConfig config, FlagThread thread) {
        super(store, config);
        this.thread = thread;
    }

    @GET
    public CompletionStage<Response> listFlags() {
        var query = query(OF_LIST);
        var keys = KeyRange.prefix(
                prefix(query) + query.single(QueryParameters.BELOW).orElse(""));
        var after = query.single(QueryParameters.CURSOR).map(name -> new Key(prefix(query) + name));
        var sought = query.single(QueryParameters.SEARCH).orElse("").toLowerCase(Locale.ROOT);
        int limit = query.count(QueryParameters.LIMIT, LIMIT_DEFAULT, LIMIT_MAX);
        return answer(query, Permission.of(Verb.READ, Namespace.DEFAULT, keys), flags -> {
            var range = flags.view().range(Namespace.DEFAULT, keys);
            var found = StreamSupport.stream(
                            after.map(range::after).orElse(range).spliterator(), false)
                    .filter(entry -> isFlag(flags.nameOf(entry))
                            && flags.nameOf(entry).toLowerCase(Locale.ROOT).contains(sought));
            return page(flags, found.iterator(), limit);
        });
    }

    /** The page ends early when the budget ends. Only the first flag has all of it, so only that one is too large. */
    private static JsonObjectBuilder page(StoredFlags flags, Iterator<Entry> found, int limit) {
        var listed = JSON.createArrayBuilder();
        var last = "";
        boolean isCut = false;
        for (int size = 0; size < limit && found.hasNext(); size++) {
            var entry = found.next();
            try {
                listed.add(FlagJson.stored(flags, entry, false));
                last = flags.nameOf(entry);
            } catch (Budget.ExceededException e) {
                isCut = size > 0;
                if (!isCut) {
                    listed.add(FlagJson.unchecked(flags, entry, String.valueOf(e.getMessage())));
                    last = flags.nameOf(entry);
                }
                break;
            }
        }
        var page = JSON.createObjectBuilder().add("flags", listed);
        return isCut || found.hasNext() ? page.add(QueryParameters.CURSOR, last) : page;
    }

    @GET
    @Path("definition")
    public CompletionStage<Response> getFlag() {
        var query = query(OF_ONE);
        return answer(query, reading(query), flags -> {
            var entry = flags.entry(name(query));
            var json = described(flags, entry);
            text(entry).ifPresent(text -> json.add("text", text));
            return json;
        });
    }

    private static JsonObjectBuilder described(StoredFlags flags, Entry entry) {
        try {
            return FlagJson.stored(flags, entry, true);
        } catch (Budget.ExceededException e) {
            return FlagJson.unchecked(flags, entry, String.valueOf(e.getMessage()));
        }
    }

    /** The body is the evaluation context. */
    @POST
    @Path("evaluate")
    @Consumes(MediaType.WILDCARD)
    public CompletionStage<Response> evaluateFlag(InputStream body) {
        var query = permittedQuery();
        var context = JsonBody.read(request, body, CONTEXT_BYTES_MAX);
        return answer(query, reading(query), flags -> {
            var attributes = attributes(flags, context);
            var flag = flags.compile(name(query), flags.read(flags.entry(name(query))));
            return FlagJson.evaluation(flag, flag.evaluate(attributes, System::currentTimeMillis));
        });
    }

    private static Attributes attributes(StoredFlags flags, JsonObject context) {
        var document = flags.read(context.toString());
        if (document.isBroken()) {
            throw RequestFailure.invalid(
                    "the context is invalid: " + document.mistakes().get(0).cause());
        }
        var user = document.root().get(Attributes.TARGETING_KEY);
        if (user.value() != null && !(user.value() instanceof String)) {
            throw RequestFailure.invalid("'" + Attributes.TARGETING_KEY + "' is " + user.type()
                    + "; it must be a text, so put it in quotes");
        }
        return Attributes.of(document.root());
    }

    /** Returns the text that a change would give, with its mistakes. */
    @POST
    @Path("preview")
    @Consumes(MediaType.WILDCARD)
    public CompletionStage<Response> previewFlag(InputStream body) {
        var query = permittedQuery();
        var change = FlagChange.of(JsonBody.read(request, body, PREVIEW_BYTES_MAX));
        var name = name(query);
        return answer(query, reading(query), flags -> {
            var text = change.draft()
                    .or(() -> text(flags.entry(name)))
                    .orElseThrow(() -> RequestFailure.invalid(
                            "flag '" + Escaped.text(name) + "' is not text in UTF-8; store a JSON object"));
            var changed = change.isEmpty() ? text : change.applied(name, text, flags.read(text));
            var json = FlagJson.flag(flags.compile(name, flags.read(changed)), true)
                    .add("text", changed);
            return change.draft().isPresent()
                    ? json
                    : json.add("revision", flags.entry(name).revision());
        });
    }

    /** Refuses a caller without permission before the body is read. */
    private Query permittedQuery() {
        var query = query(OF_ONE);
        store.require(caller(), List.of(reading(query)), requests.deadline(query));
        return query;
    }

    private CompletionStage<Response> answer(
            Query query, Permission permission, Function<StoredFlags, JsonObjectBuilder> body) {
        var caller = caller();
        var prefix = prefix(query);
        return requests.view(request, query, permission)
                .thenCompose(view -> thread.run(() -> {
                    try {
                        var json = body.apply(new StoredFlags(view, prefix, store.access(), caller));
                        return EntryResponses.json(json, view.revision()).build();
                    } catch (Budget.ExceededException e) {
                        throw new RequestFailure(
                                ErrorCode.TOO_LARGE,
                                "the flag or the context is too complex for the server: " + e.getMessage()
                                        + ". Simplify it, or use 'concord flag eval' or 'concord flag check'");
                    }
                }));
    }

    private static Optional<String> text(Entry entry) {
        return Utf8.decode(entry.value().toByteArray());
    }

    private static Permission reading(Query query) {
        return Permission.of(Verb.READ, new EntryName(Namespace.DEFAULT, new Key(prefix(query) + name(query))));
    }

    private static String prefix(Query query) {
        var prefix = query.single(QueryParameters.PREFIX).orElse(PREFIX_DEFAULT);
        if (prefix.isEmpty()) {
            throw RequestFailure.invalid(
                    "query parameter '" + QueryParameters.PREFIX + "' is empty; give one such as " + PREFIX_DEFAULT);
        }
        return prefix;
    }

    private static String name(Query query) {
        return query.single(QueryParameters.FLAG)
                .filter(FlagResource::isFlag)
                .orElseThrow(() -> RequestFailure.invalid("this request needs ?" + QueryParameters.FLAG
                        + "= with the name of a flag, which is neither empty nor '" + SharedRules.KEY + "'"));
    }

    private static boolean isFlag(String name) {
        return !name.isEmpty() && !FlagSet.isSharedRules(name);
    }
}
