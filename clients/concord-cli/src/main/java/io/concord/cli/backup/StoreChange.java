package io.concord.cli.backup;

import io.concord.core.model.KeyRange;
import io.concord.core.model.TokenSelector;
import io.concord.core.state.KeyspaceView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A difference between two states of a store.
 *
 * @param kind {@code entry}, {@code namespace}, {@code rule}, {@code revocation}, {@code lease} or {@code policy}
 * @param namespace of the entry; empty for other kinds
 * @param effect {@code written} or {@code deleted}
 */
record StoreChange(String kind, String namespace, String name, String effect) {
    private static final String ENTRY = "entry";
    private static final String WRITTEN = "written";
    private static final String DELETED = "deleted";

    /** Returns the differences in everything that a backup contains, except the versions in the history. */
    static List<StoreChange> between(KeyspaceView before, KeyspaceView after) {
        var changes = new ArrayList<StoreChange>();
        for (var space : after.namespaces()) {
            for (var entry : after.range(space.namespace(), KeyRange.ALL)) {
                if (entry.revision() > before.revision()) {
                    changes.add(new StoreChange(
                            ENTRY, space.namespace().name(), entry.key().text(), WRITTEN));
                }
            }
        }
        for (var space : before.namespaces()) {
            for (var entry : before.range(space.namespace(), KeyRange.ALL)) {
                if (after.get(space.namespace(), entry.key()).isEmpty()) {
                    changes.add(new StoreChange(
                            ENTRY, space.namespace().name(), entry.key().text(), DELETED));
                }
            }
        }
        changes.addAll(between(before, after, "namespace", StoreChange::namespaces));
        changes.addAll(between(before, after, "rule", StoreChange::rules));
        changes.addAll(between(before, after, "revocation", StoreChange::revocations));
        changes.addAll(between(before, after, "lease", StoreChange::leases));
        changes.addAll(between(before, after, "policy", StoreChange::policies));
        return changes;
    }

    /** @param contents returns everything of this kind by its name */
    private static List<StoreChange> between(
            KeyspaceView before, KeyspaceView after, String kind, Function<KeyspaceView, Map<String, ?>> contents) {
        var old = contents.apply(before);
        var present = contents.apply(after);
        var changes = new ArrayList<StoreChange>();
        present.forEach((name, content) -> {
            if (!content.equals(old.get(name))) {
                changes.add(new StoreChange(kind, "", name, WRITTEN));
            }
        });
        old.keySet().stream()
                .filter(name -> !present.containsKey(name))
                .forEach(name -> changes.add(new StoreChange(kind, "", name, DELETED)));
        return changes;
    }

    private static Map<String, ?> namespaces(KeyspaceView state) {
        var byName = new TreeMap<String, Object>();
        state.namespaces().forEach(space -> byName.put(space.namespace().name(), space.settings()));
        return byName;
    }

    private static Map<String, ?> rules(KeyspaceView state) {
        var byName = new TreeMap<String, Object>();
        state.rules().forEach(stored -> byName.put(stored.rule().name(), stored.rule()));
        return byName;
    }

    private static Map<String, ?> policies(KeyspaceView state) {
        var byName = new TreeMap<String, Object>();
        state.historyView()
                .policies()
                .forEach(stored -> byName.put(stored.scope().toString(), stored.policy()));
        return byName;
    }

    private static Map<String, ?> revocations(KeyspaceView state) {
        var byName = new TreeMap<String, Object>();
        state.revocations().forEach(revocation -> byName.put(name(revocation.tokens()), revocation.tokens()));
        return byName;
    }

    private static String name(TokenSelector tokens) {
        if (tokens.selectsById()) {
            return "token " + tokens.tokenId();
        }
        return (tokens.subject().isEmpty() ? "all tokens" : "tokens of " + tokens.subject()) + " before "
                + Instant.ofEpochMilli(tokens.issuedBeforeMillis());
    }

    /** Returns the owners by the ids of their leases: a lease that was only kept alive has not changed. */
    private static Map<String, ?> leases(KeyspaceView state) {
        var byName = new TreeMap<String, Object>();
        state.leases().forEach(lease -> byName.put(Long.toString(lease.id()), lease.owner()));
        return byName;
    }
}
