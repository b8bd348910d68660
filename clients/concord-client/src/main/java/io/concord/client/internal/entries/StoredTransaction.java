package io.concord.client.internal.entries;

import io.concord.client.Codec;
import io.concord.client.Committed;
import io.concord.client.Entries;
import io.concord.client.PutOption;
import io.concord.client.Transaction;
import io.concord.client.Ttl;
import io.concord.client.internal.call.Calls;
import io.concord.client.internal.call.JsonWriter;
import io.concord.client.internal.call.TimeToLive;
import io.concord.client.internal.call.WriteHeaders;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.model.Tags;
import io.concord.core.model.Value;
import io.concord.core.protocol.Headers;
import io.concord.core.protocol.Routes;
import io.concord.core.protocol.client.Json;
import io.concord.transport.Request;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A transaction as JSON (docs/reference/http.md). */
public final class StoredTransaction implements Transaction {
    private static final String OPERATION = "op";
    private static final String KEY = "key";
    private static final String TARGET = "target";
    private static final String OPERAND = "operand";

    private final Calls calls;
    private final List<JsonWriter> conditions = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private List<Step> otherwise = List.of();
    private Namespace namespace;
    private WriteHeaders headers;
    private boolean committed;

    /** A step, and the key that it applies to; empty for a range. */
    record Step(JsonWriter json, String key) {}

    public StoredTransaction(Calls calls, Namespace namespace, WriteHeaders headers) {
        this.calls = calls;
        this.namespace = namespace;
        this.headers = headers;
    }

    @Override
    public StoredTransaction in(String other) {
        namespace = new Namespace(other);
        return this;
    }

    @Override
    public StoredTransaction withReason(String reason) {
        headers = headers.withReason(reason);
        return this;
    }

    @Override
    public StoredTransaction ifAbsent(String key) {
        return condition(about(key).with(TARGET, "exists").with(OPERAND, false));
    }

    @Override
    public StoredTransaction ifPresent(String key) {
        return condition(about(key).with(TARGET, "exists").with(OPERAND, true));
    }

    /** The revision of a missing entry is 0, as {@link Entries#ABSENT}. */
    @Override
    public StoredTransaction ifRevision(String key, long revision) {
        return condition(about(key).with(TARGET, "revision").with(OPERAND, revision));
    }

    @Override
    public StoredTransaction ifValue(String key, String value) {
        return condition(about(key).with(TARGET, "value").withValue(value.getBytes(StandardCharsets.UTF_8)));
    }

    private StoredTransaction condition(JsonWriter condition) {
        conditions.add(condition);
        return this;
    }

    @Override
    public <T> StoredTransaction put(String key, Codec<T> codec, T value, PutOption... options) {
        var given = PutOptions.of(calls.api(), options);
        return put(key, StoredEntries.encoded(codec, value), given);
    }

    /** Adds the put of a text without tags. */
    public StoredTransaction put(String key, String text, TimeToLive ttl) {
        return put(key, StoredEntries.encoded(Codec.TEXT, text), new PutOptions(ttl, Tags.NONE));
    }

    private StoredTransaction put(String key, Value content, PutOptions given) {
        var put = about(key)
                .with(OPERATION, "put")
                .withValue(content.toByteArray())
                .with("contentType", content.contentType())
                .with("tags", given.tags().texts());
        return step(key, expiring(put, given.ttl()));
    }

    @Override
    public StoredTransaction increment(String key, long by) {
        return increment(key, by, Ttl.keep());
    }

    @Override
    public StoredTransaction increment(String key, long by, Ttl ttl) {
        return step(
                key,
                expiring(
                        about(key).with(OPERATION, "increment").with("by", by),
                        calls.api().content(ttl)));
    }

    @Override
    public StoredTransaction touch(String key, Ttl ttl) {
        return step(
                key, expiring(about(key).with(OPERATION, "touch"), calls.api().content(ttl)));
    }

    @Override
    public StoredTransaction delete(String key) {
        return step(key, about(key).with(OPERATION, "delete"));
    }

    @Override
    public StoredTransaction deleteAll(String prefix) {
        return step(
                "",
                new JsonWriter()
                        .with(OPERATION, "delete-range")
                        .with("namespace", namespace.name())
                        .with("prefix", prefix));
    }

    @Override
    public StoredTransaction get(String key) {
        return step(key, about(key).with(OPERATION, "get"));
    }

    private StoredTransaction step(String key, JsonWriter step) {
        steps.add(new Step(step, key));
        return this;
    }

    @Override
    public StoredTransaction orElse(Consumer<Transaction> other) {
        var branch = new StoredTransaction(calls, namespace, headers);
        other.accept(branch);
        if (!branch.conditions.isEmpty() || !branch.otherwise.isEmpty()) {
            throw new IllegalArgumentException("the steps after orElse cannot have conditions");
        }
        otherwise = branch.steps;
        headers = branch.headers;
        return this;
    }

    @Override
    public CompletableFuture<Committed> commitAsync() {
        return send(calls.connection().newRequestId()).thenApply(answer -> {
            var succeeded = answer.get("succeeded").isTrue();
            var keys = (succeeded ? steps : otherwise).stream().map(Step::key).toList();
            return calls.api()
                    .committed(
                            answer.get("revision").number(),
                            succeeded,
                            keys,
                            answer.get("outcomes").elements());
        });
    }

    /** Commits with this request id. The cluster carries out a transaction once for each id. Returns the answer. */
    public CompletableFuture<Json> send(String requestId) {
        if (committed) {
            throw new IllegalStateException("the transaction was committed before; begin a new one");
        }
        committed = true;
        var body = new JsonWriter()
                .with("compare", conditions)
                .with("then", steps.stream().map(Step::json).toList())
                .with("else", otherwise.stream().map(Step::json).toList());
        var request = Request.post("the transaction", Routes.TRANSACTIONS)
                .withBody("application/json", body.toString())
                .withHeader(Headers.IDEMPOTENCY_KEY, requestId);
        return calls.ask(headers.addTo(request));
    }

    private JsonWriter about(String key) {
        return new JsonWriter().with(KEY, new Key(key).text()).with("namespace", namespace.name());
    }

    private static JsonWriter expiring(JsonWriter json, TimeToLive ttl) {
        return ttl.argument().equals("") ? json : json.with(ttl.parameter(), ttl.argument());
    }
}
