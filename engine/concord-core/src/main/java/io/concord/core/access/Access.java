package io.concord.core.access;

import io.concord.core.model.Namespace;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The permissions of one identity under certain rules, prepared for frequent checks: a check takes one or two searches, however
 * many rules there are. Immutable.
 */
public final class Access {
    private final long rulesRevision;
    private final boolean byRoles;
    private final Basis.All bases;
    private final Map<Verb, Granted> granted = new EnumMap<>(Verb.class);

    private Access(Rules rules, Identity identity) {
        this.rulesRevision = rules.revision();
        this.byRoles = rules.isEmpty();
        this.bases = Bases.of(rules, identity);
        for (var verb : Verb.values()) {
            granted.put(verb, Granted.of(verb, bases.usable()));
        }
    }

    public static Access of(Rules rules, Identity identity) {
        return new Access(rules, identity);
    }

    /** Returns the revision of the rules that these permissions were derived from. */
    public long rulesRevision() {
        return rulesRevision;
    }

    /** Returns whether there are no rules, so that the built-in roles decide. */
    public boolean isByRoles() {
        return byRoles;
    }

    /** Returns the number of grants, usable or not. The memory that this object takes grows with it. */
    public int grants() {
        return bases.usable().size() + bases.unusable().size();
    }

    /** Returns the grants that apply to the identity. */
    public List<Basis> usableGrants() {
        return bases.usable();
    }

    /** Returns whether the grants cover the whole permission. */
    public boolean allows(Permission permission) {
        return granted(permission.verb()).covers(permission);
    }

    /** Returns the first permission that is not covered; empty if all are. */
    public Optional<Permission> firstRefused(Collection<Permission> permissions) {
        for (var permission : permissions) {
            if (!allows(permission)) {
                return Optional.of(permission);
            }
        }
        return Optional.empty();
    }

    /** Decides like {@link #allows} and gives the reasons. This takes longer, because it looks at every grant. */
    public Decision explain(Permission permission) {
        var unusable = bases.unusable().stream()
                .filter(grant -> permission.verb().isIn(grant.grant().verbs()))
                .toList();
        var cover = Cover.of(permission, bases.usable());
        return new Decision(
                allows(permission), permission, rulesRevision, byRoles, cover.grants(), cover.firstGap(), unusable);
    }

    private Granted granted(Verb verb) {
        return granted.getOrDefault(verb, Granted.NOTHING);
    }

    /**
     * The keys for which one verb is granted.
     *
     * @param byNamespace includes the keys of wider patterns
     * @param patterns among the namespaces, the longest first
     */
    private record Granted(Spans everywhere, Map<Namespace, Spans> byNamespace, List<Namespace> patterns) {
        static final Granted NOTHING = new Granted(Spans.NONE, Map.of(), List.of());

        static Granted of(Verb verb, List<Basis> bases) {
            var everywhere = new ArrayList<Span>();
            var byNamespace = new TreeMap<Namespace, List<Span>>();
            for (var basis : bases) {
                if (verb.isIn(basis.grant().verbs())) {
                    basis.grant()
                            .namespace()
                            .only()
                            .map(name -> byNamespace.computeIfAbsent(name, none -> new ArrayList<>()))
                            .orElse(everywhere)
                            .add(basis.span());
                }
            }
            var unions = new TreeMap<Namespace, Spans>();
            var patterns = byNamespace.keySet().stream()
                    .filter(Namespace::isPattern)
                    .sorted(Comparator.comparingInt(name -> -name.stem().length()))
                    .toList();
            byNamespace.forEach((name, spans) -> {
                var all = new ArrayList<>(spans);
                patterns.stream()
                        .filter(wider -> wider.includes(name))
                        .map(byNamespace::get)
                        .forEach(all::addAll);
                unions.put(name, Spans.union(all));
            });
            return new Granted(Spans.union(everywhere), unions, patterns);
        }

        boolean covers(Permission permission) {
            if (permission instanceof Permission.OneKey one) {
                return has(in(one.at().namespace()), one.at().key().text());
            }
            if (permission instanceof Permission.Some some) {
                return hasSome(some.namespace());
            }
            var range = (Permission.Keys) permission;
            var span = Span.of(range.keys());
            return span.isEmpty()
                    ? hasSome(range.namespace())
                    : covers(range.namespace().map(this::in).orElse(Spans.NONE), span);
        }

        private Spans in(Namespace namespace) {
            var own = byNamespace.isEmpty() ? null : byNamespace.get(namespace);
            for (int i = 0; own == null && i < patterns.size(); i++) {
                own = patterns.get(i).includes(namespace) ? byNamespace.get(patterns.get(i)) : null;
            }
            return own == null ? Spans.NONE : own;
        }

        private boolean has(Spans within, String key) {
            return everywhere.at(key) != null || within.at(key) != null;
        }

        private boolean hasSome(Optional<Namespace> namespace) {
            return !everywhere.isEmpty()
                    || namespace.map(name -> !in(name).isEmpty()).orElse(!byNamespace.isEmpty());
        }

        /** Returns whether both sets of spans together cover the wanted span without a gap. */
        private boolean covers(Spans within, Span wanted) {
            var reached = wanted.from();
            while (true) {
                var here = everywhere.at(reached);
                var there = within.at(reached);
                if (here == null && there == null) {
                    return false;
                }
                var end = end(here, there);
                if (end == null || !isBefore(end, wanted.to())) {
                    return true;
                }
                reached = end;
            }
        }

        private static @Nullable String end(@Nullable Span left, @Nullable Span right) {
            if (left == null || right == null) {
                return left == null ? (right == null ? null : right.to()) : left.to();
            }
            return Span.later(left.to(), right.to());
        }

        private static boolean isBefore(String end, @Nullable String wanted) {
            return Span.isBefore(end, wanted);
        }
    }
}
