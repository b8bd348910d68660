package io.concord.server.http.entries;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.core.command.AdministrationOutcome;
import io.concord.core.command.AdministrationRefusal;
import io.concord.core.command.Edited;
import io.concord.core.model.Entry;
import io.concord.core.model.Namespace;
import io.concord.core.model.NamespaceSettings;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Refusal;
import io.concord.core.operation.Transaction;
import io.concord.server.http.problems.RefusalProblems;
import io.concord.server.service.StoreService;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.IntFunction;

/** Outcomes as JSON objects, each with a {@code type} and the {@code revision} of the store after it. */
public final class OutcomeJson implements DataOutcome.Handler<JsonObject>, AdministrationOutcome.Handler<JsonObject> {
    private final StoreService store;
    private final EntryJson entries;

    /** Creates the converter for outcomes whose operation is unknown. Their entries have no namespace. */
    OutcomeJson(StoreService store) {
        this(store, Optional.empty());
    }

    private OutcomeJson(StoreService store, Optional<Namespace> namespace) {
        this.store = store;
        this.entries = new EntryJson(store, namespace);
    }

    /** Returns the outcome of a write or of a transaction that only reads. */
    JsonObject of(Outcome outcome) {
        if (outcome instanceof DataOutcome data) {
            return data.accept(this);
        }
        if (outcome instanceof Edited edited) {
            // The numbers are nested, because other outcomes have a boolean with the name "created".
            return head("edited", edited).add("changes", edited(edited)).build();
        }
        return outcome instanceof Refusal refusal ? refused(refusal) : ((AdministrationOutcome) outcome).accept(this);
    }

    /** Returns the outcome of this transaction. Each entry has the namespace of its step. */
    JsonObject of(Transaction transaction, Outcome outcome) {
        if (!(outcome instanceof DataOutcome.Executed executed)) {
            return of(outcome);
        }
        var steps = executed.succeeded() ? transaction.then() : transaction.otherwise();
        return executed(executed, step -> new OutcomeJson(store, namespace(steps.get(step))));
    }

    private static Optional<Namespace> namespace(DataOperation step) {
        if (step instanceof DataOperation.OnEntry one) {
            return Optional.of(one.at().namespace());
        }
        return step instanceof DataOperation.OnNamespace many ? Optional.of(many.namespace()) : Optional.empty();
    }

    @Override
    public JsonObject written(DataOutcome.Written written) {
        var object = head("written", written)
                .add("createRevision", written.createRevision())
                .add("version", written.version());
        return with(object, "previous", written.previous());
    }

    @Override
    public JsonObject deleted(DataOutcome.Deleted deleted) {
        return with(head("deleted", deleted).add("existed", deleted.existed()), "previous", deleted.previous());
    }

    @Override
    public JsonObject touched(DataOutcome.Touched touched) {
        return head("touched", touched).add("existed", touched.existed()).build();
    }

    @Override
    public JsonObject incremented(DataOutcome.Incremented incremented) {
        return head("incremented", incremented)
                .add("createRevision", incremented.createRevision())
                .add("version", incremented.version())
                .add("value", incremented.value())
                .build();
    }

    @Override
    public JsonObject found(DataOutcome.Found found) {
        return with(head("found", found).add("exists", found.entry().isPresent()), "entry", found.entry());
    }

    @Override
    public JsonObject listed(DataOutcome.Listed listed) {
        var array = JSON.createArrayBuilder();
        listed.entries().forEach(entry -> array.add(entries.whole(entry)));
        return head("listed", listed)
                .add("entries", array)
                .add("more", listed.more())
                .build();
    }

    @Override
    public JsonObject rangeDeleted(DataOutcome.RangeDeleted deleted) {
        return head("range-deleted", deleted).add("deleted", deleted.count()).build();
    }

    @Override
    public JsonObject executed(DataOutcome.Executed executed) {
        return executed(executed, step -> this);
    }

    private static JsonObject executed(DataOutcome.Executed executed, IntFunction<OutcomeJson> steps) {
        var array = JSON.createArrayBuilder();
        for (int step = 0; step < executed.outcomes().size(); step++) {
            array.add(executed.outcomes().get(step).accept(steps.apply(step)));
        }
        return head("executed", executed)
                .add("succeeded", executed.succeeded())
                .add("outcomes", array)
                .build();
    }

    @Override
    public JsonObject namespaceReady(DataOutcome.NamespaceReady ready) {
        return settings(head("namespace-ready", ready).add("created", ready.created()), ready.settings())
                .build();
    }

    @Override
    public JsonObject namespaceDestroyed(DataOutcome.NamespaceDestroyed destroyed) {
        return head("namespace-destroyed", destroyed)
                .add("existed", destroyed.existed())
                .add("deleted", destroyed.count())
                .build();
    }

    @Override
    public JsonObject leaseAlive(DataOutcome.LeaseAlive alive) {
        return head("lease-alive", alive)
                .add("id", alive.leaseId())
                .add("ttl", Duration.ofMillis(alive.ttlMillis()).toString())
                .build();
    }

    /** Only a batch has this outcome, and the store does not remember it. */
    @Override
    public JsonObject held(DataOutcome.Held held) {
        return head("held", held).build();
    }

    @Override
    public JsonObject stamped(DataOutcome.Stamped stamped) {
        return head("stamped", stamped).build();
    }

    @Override
    public JsonObject subscribed(DataOutcome.Subscribed subscribed) {
        return head("subscribed", subscribed).build();
    }

    @Override
    public JsonObject leaseRevoked(DataOutcome.LeaseRevoked revoked) {
        return head("lease-revoked", revoked).add("deleted", revoked.count()).build();
    }

    @Override
    public JsonObject tokensRevoked(AdministrationOutcome.TokensRevoked revoked) {
        return head("tokens-revoked", revoked).add("id", revoked.revocationId()).build();
    }

    @Override
    public JsonObject revocationLifted(AdministrationOutcome.RevocationLifted lifted) {
        return head("revocation-lifted", lifted)
                .add("existed", lifted.existed())
                .build();
    }

    /** Leaves the token itself out, which is sent only once. */
    @Override
    public JsonObject tokenRecorded(AdministrationOutcome.TokenRecorded recorded) {
        return head("token-recorded", recorded)
                .add("id", recorded.id().text())
                .add("key", recorded.key().text())
                .add("created", Instant.ofEpochMilli(recorded.createdMillis()).toString())
                .add("expires", Instant.ofEpochMilli(recorded.expiresMillis()).toString())
                .build();
    }

    @Override
    public JsonObject signingKeyAdded(AdministrationOutcome.SigningKeyAdded added) {
        return head("signing-key-added", added).add("id", added.id().text()).build();
    }

    @Override
    public JsonObject tokensRestored(AdministrationOutcome.TokensRestored restored) {
        return head("tokens-restored", restored).add("count", restored.valid()).build();
    }

    @Override
    public JsonObject signingKeyRemoved(AdministrationOutcome.SigningKeyRemoved removed) {
        return head("signing-key-removed", removed)
                .add("existed", removed.existed())
                .build();
    }

    @Override
    public JsonObject rulePut(AdministrationOutcome.RulePut put) {
        return head("rule-put", put)
                .add("rulesRevision", put.rulesRevision())
                .add("created", put.created())
                .build();
    }

    @Override
    public JsonObject restoreUnderWay(AdministrationOutcome.RestoreUnderWay underWay) {
        return head("restore-under-way", underWay)
                .add("id", underWay.restoreId())
                .add("sequence", underWay.sequence())
                .build();
    }

    @Override
    public JsonObject ruleDeleted(AdministrationOutcome.RuleDeleted deleted) {
        return head("rule-deleted", deleted)
                .add("rulesRevision", deleted.rulesRevision())
                .add("existed", deleted.existed())
                .build();
    }

    @Override
    public JsonObject restored(AdministrationOutcome.Restored restored) {
        return head("restored", restored)
                .add("entryCount", restored.entries())
                .add("rules", restored.totals().rules() - restored.rulesLeftOut())
                .add("rulesLeftOut", restored.rulesLeftOut())
                .add("digest", restored.totals().digest().toString())
                .build();
    }

    @Override
    public JsonObject restoreAborted(AdministrationOutcome.RestoreAborted aborted) {
        return head("restore-aborted", aborted)
                .add("existed", aborted.existed())
                .build();
    }

    @Override
    public JsonObject historyChanged(AdministrationOutcome.HistoryChanged changed) {
        return head("history-changed", changed)
                .add("existed", changed.existed())
                .add("dropped", changed.dropped())
                .build();
    }

    /** Returns the revision and the numbers of an undo, import, copy or move. */
    public static JsonObjectBuilder edited(Edited edited) {
        return JSON.createObjectBuilder()
                .add("revision", edited.revision())
                .add("created", edited.created())
                .add("updated", edited.updated())
                .add("deleted", edited.deleted())
                .add("unchanged", edited.unchanged());
    }

    /** Adds the settings of a namespace. Limits and defaults that are not set are left out. */
    static JsonObjectBuilder settings(JsonObjectBuilder object, NamespaceSettings settings) {
        if (settings.defaultTtlMillis() > 0) {
            object.add(
                    "defaultTtl", Duration.ofMillis(settings.defaultTtlMillis()).toString());
        }
        if (settings.entriesMax() > 0) {
            object.add("maxEntries", settings.entriesMax());
        }
        if (settings.bytesMax() > 0) {
            object.add("maxBytes", settings.bytesMax());
        }
        return object;
    }

    private JsonObject with(JsonObjectBuilder object, String name, Optional<Entry> entry) {
        entry.ifPresent(present -> object.add(name, entries.whole(present)));
        return object.build();
    }

    private static JsonObjectBuilder head(String type, Outcome outcome) {
        return JSON.createObjectBuilder().add("type", type).add("revision", outcome.revision());
    }

    private JsonObject refused(Refusal refused) {
        var problem = RefusalProblems.of(refused, "entry");
        var object = head("refused", refused).add("code", problem.code().code()).add("detail", problem.detail());
        if (refused instanceof Refusal.PreconditionFailed failed) {
            return with(object.add("entryRevision", failed.entryRevision()), "current", failed.current());
        }
        if (refused instanceof Refusal.StepRefused step) {
            object.add("succeeded", step.succeeded()).add("step", step.step());
        } else if (refused instanceof AdministrationRefusal.RestoreOccupied occupied) {
            object.add("id", occupied.restoreId());
        } else if (refused instanceof AdministrationRefusal.RestoreInvalid invalid) {
            object.add("sequence", invalid.sequence());
        }
        return object.build();
    }
}
