package io.concord.server.http.flags;

import io.concord.core.access.Permission;
import io.concord.core.access.Verb;
import io.concord.core.flags.Attributes;
import io.concord.core.flags.Budget;
import io.concord.core.flags.Document;
import io.concord.core.flags.Evaluation;
import io.concord.core.flags.Flag;
import io.concord.core.flags.FlagSet;
import io.concord.core.flags.SharedRules;
import io.concord.core.model.Entry;
import io.concord.core.model.EntryName;
import io.concord.core.model.Escaped;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.state.KeyspaceView;
import io.concord.server.http.requests.Query;
import io.concord.server.service.AccessControl;
import io.concord.server.service.Caller;
import io.concord.server.service.RequestFailure;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The flags below a prefix, as one request sees them. Its work draws on one {@link Budget}, except that of {@link CompiledFlags}. */
final class StoredFlags {

    static final int CONTEXT_BYTES_MAX = 64 * 1024;

    private static final String PREFIX_DEFAULT = "flags/";
    private final KeyspaceView view;
    private final String prefix;
    private final AccessControl access;
    private final Caller caller;
    private final Budget budget = Budget.ofRequest();
    private @Nullable SharedRules shared;

    StoredFlags(KeyspaceView view, String prefix, AccessControl access, Caller caller) {
        this.view = view;
        this.prefix = prefix;
        this.access = access;
        this.caller = caller;
    }

    static String prefix(Query query) {
        var prefix = query.single(QueryParameters.PREFIX).orElse(PREFIX_DEFAULT);
        if (prefix.isEmpty()) {
            throw RequestFailure.invalid(
                    "query parameter '" + QueryParameters.PREFIX + "' is empty; give one such as " + PREFIX_DEFAULT);
        }
        return prefix;
    }

    static boolean isFlag(String name) {
        return !name.isEmpty() && !FlagSet.isSharedRules(name);
    }

    KeyspaceView view() {
        return view;
    }

    String nameOf(Entry entry) {
        return entry.key().text().substring(prefix.length());
    }

    Optional<Entry> find(String name) {
        return view.get(at(name));
    }

    Entry entry(String name) {
        return find(name).orElseThrow(() -> new RequestFailure(ErrorCode.NOT_FOUND, missing(name)));
    }

    /** Returns the message for a flag that does not exist. */
    String missing(String name) {
        return "there is no flag '" + Escaped.text(name) + "' below '" + Escaped.text(prefix) + "'";
    }

    Document read(Entry entry) {
        return Document.ofJson(entry.value().toByteArray(), budget);
    }

    Document read(String text) {
        return Document.ofJson(text, budget);
    }

    /** Reads an evaluation context. Fails as {@code invalid-request} if it is invalid. */
    Attributes attributes(String context) {
        var document = read(context);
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

    /** Returns false if the flag refers to shared rules, and the caller may not read them. */
    boolean mayCompile(Document flag) {
        return !needsSharedRules(flag) || access.allows(caller, view.rules(), readingSharedRules());
    }

    /** Fails as {@code forbidden} unless the caller {@linkplain #mayCompile may}. */
    Flag compile(String name, Document flag) {
        return new Flag(name, flag, needsSharedRules(flag) ? sharedRules() : SharedRules.none(budget));
    }

    /** Pays for the parts of a flag that an answer repeats. This limits the size of the answer, however little work it took. */
    void spendAnswer(Flag flag, Evaluation evaluation) {
        var variant = evaluation.variant();
        if (variant != null) {
            budget.spendCopy(flag.json().get(Flag.VARIANTS).get(variant));
        }
        budget.spendCopy(flag.json().get(Flag.METADATA));
    }

    /** Like {@link #compile}, but reuses the work of earlier requests. The flag draws on the budget of {@code kept}. */
    Flag compiled(Entry entry, CompiledFlags kept) {
        return kept.get(
                new CompiledFlags.Name(prefix, nameOf(entry)),
                entry.value(),
                () -> storedSharedRules().map(Entry::value));
    }

    static boolean needsSharedRules(Document flag) {
        return !SharedRules.references(flag.root().get(Flag.TARGETING)).isEmpty();
    }

    private SharedRules sharedRules() {
        if (shared == null) {
            shared = storedSharedRules()
                    .map(entry -> new SharedRules(read(entry), budget))
                    .orElseGet(() -> SharedRules.none(budget));
        }
        return shared;
    }

    private Optional<Entry> storedSharedRules() {
        access.require(caller, view.rules(), readingSharedRules());
        return find(SharedRules.KEY);
    }

    private List<Permission> readingSharedRules() {
        return List.of(Permission.of(Verb.READ, at(SharedRules.KEY)));
    }

    private EntryName at(String name) {
        return new EntryName(Namespace.DEFAULT, new Key(prefix + name));
    }

    /** Returns the message for a request that has exceeded its budget. */
    static String tooComplex(Budget.ExceededException cause) {
        return "the flag or the context is too complex for the server: " + cause.getMessage()
                + ". Simplify it, or use 'concord flag eval' or 'concord flag check'";
    }
}
