package io.concord.server.http.caches;

import io.concord.core.access.Permission;
import io.concord.core.access.Verb;
import io.concord.core.model.Entry;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.core.protocol.readable.EntryQuery;
import io.concord.core.protocol.readable.Excerpt;
import io.concord.core.protocol.readable.ReadableValue;
import io.concord.server.config.NodeConfig;
import io.concord.server.http.entries.EntryResponses;
import io.concord.server.http.entries.StoreResource;
import io.concord.server.service.Deadline;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.StoreService;
import io.concord.server.service.cache.InstanceQuestions;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Shows one cached value by its fields, from the cluster or else from an instance. */
@Path(CachedEntryResource.ROUTE)
@Dependent
public class CachedEntryResource extends StoreResource {
    static final String ROUTE = Routes.CACHES + "/entry";

    private static final Set<String> PARAMETERS =
            Set.of(QueryParameters.NAMESPACE, QueryParameters.KEY, QueryParameters.TIMEOUT);

    private final SearchThread thread;
    private final InstanceQuestions questions;

    @Inject
    public CachedEntryResource(StoreService store, NodeConfig config, SearchThread thread) {
        super(store, config);
        this.thread = thread;
        this.questions = store.cacheUse().reports().questions();
    }

    @GET
    public CompletionStage<Response> showCachedEntry() {
        var query = query(PARAMETERS);
        var namespace = new Namespace(query.required(QueryParameters.NAMESPACE, ROUTE));
        var key = new Key(query.required(QueryParameters.KEY, ROUTE));
        var deadline = requests.deadline(query);
        var caller = caller();
        return store.read(caller, List.of(Permission.whole(Verb.READ, namespace)), deadline)
                .thenCompose(view -> {
                    var entry = view.get(
                            CacheSearchResource.existing(view, namespace).namespace(), key);
                    if (entry.isPresent()
                            || !LocalInstances.mayBePrivate(
                                    namespace, view, store.cacheUse().reports())) {
                        caller.auditRecord().namesVisibleKey();
                    }
                    if (entry.isPresent()) {
                        return shared(namespace, entry.get());
                    }
                    caller.auditRecord().controlsCache();
                    return local(namespace, key, deadline);
                })
                .thenApply(body -> EntryResponses.json(body).build());
    }

    private CompletionStage<JsonObject> shared(Namespace namespace, Entry entry) {
        return thread.run(() -> ReadableValue.questionForProperties(entry.value()))
                .thenCompose(question ->
                        questions.askAll(question.isEmpty() ? Set.of() : Set.of(namespace), question.orElse("")))
                .thenCompose(answers -> thread.run(() -> {
                    var names = answers.answers().stream()
                            .map(InstanceQuestions.Answer::text)
                            .filter(text -> !text.isEmpty())
                            .limit(1)
                            .flatMap(String::lines)
                            .toList();
                    var value = Excerpt.of(ReadableValue.of(entry.value()), entity -> names);
                    return new CachedEntryJson(store, namespace)
                            .shared(entry, value)
                            .add("value", CachedEntryJson.value(value))
                            .build();
                }));
    }

    private CompletionStage<JsonObject> local(Namespace namespace, Key key, Deadline deadline) {
        var query = new EntryQuery("", "", key.text(), 1);
        return questions.ask(Set.of(namespace), query.encoded()).thenApply(answers -> {
            var found = new CacheSearch(store, query).addLocal(answers).json(deadline);
            if (!found.getJsonArray("entries").isEmpty()) {
                return found.getJsonArray("entries").getJsonObject(0);
            }
            if (!found.getJsonArray("private").isEmpty()) {
                throw new RequestFailure(
                        ErrorCode.NOT_FOUND,
                        "the cache '" + namespace + "' is private, so its instances show no keys and values");
            }
            int silent = found.getJsonArray("unanswered").size();
            throw new RequestFailure(
                    ErrorCode.NOT_FOUND,
                    "the key '" + key + "' was not found in the cache '" + namespace + "'"
                            + (silent == 0 ? "" : ", but " + silent + " of its instances did not answer; retry"));
        });
    }
}
