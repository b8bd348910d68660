package io.concord.jdbc;

import io.concord.cache.adapter.sql.Lexer;
import io.concord.cache.adapter.sql.Operation;
import io.concord.cache.adapter.sql.Words.Name;
import io.concord.jdbc.Fact.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The tables and views of a catalog by their ids. The id {@code shop.role} means one table, and {@code role} means that name in every
 * schema. A table and all of its partitions are one relation, so their number costs a statement nothing. Immutable once built.
 */
final class Relations {
    private static final Set<Kind> CASCADES = EnumSet.of(Kind.ON_DELETE, Kind.ON_UPDATE);
    private static final Set<Kind> WITH_CODE =
            EnumSet.of(Kind.VIEW, Kind.POLICY, Kind.TRIGGER, Kind.UPDATE_TRIGGER, Kind.DELETE_TRIGGER);

    private final Lexer lexer;
    private final Map<Name, Relation> byName = new HashMap<>();
    private final Map<String, Set<Relation>> byId = new HashMap<>();
    private final Set<String> followedIds = new HashSet<>();

    /** A view, or a table with its partitions and children. */
    static final class Relation {
        /** All instances know the changes of the relation by this name, without its schema. */
        final Name root;

        boolean isTable;
        boolean isUnseen;
        boolean isFollowed;
        private final Map<Kind, Set<String>> code = new EnumMap<>(Kind.class);
        private final Map<Kind, Set<Relation>> cascades = new EnumMap<>(Kind.class);

        private Relation(Name root) {
            this.root = root;
        }

        /** Returns false for a listed name that the catalog lacks. */
        boolean exists() {
            return isTable || isUnseen || code.containsKey(Kind.VIEW);
        }

        Set<String> code(Kind kind) {
            return code.getOrDefault(kind, Set.of());
        }

        private Set<Relation> cascades(Kind kind) {
            return cascades.getOrDefault(kind, Set.of());
        }
    }

    Relations(Set<Fact> facts, Collection<Name> listed, Lexer lexer) {
        this.lexer = lexer;
        addTrees(facts);
        facts.forEach(this::add);
        for (var name : listed) {
            if (withId(id(name)).isEmpty()) {
                // An outside migration may create this table before the catalog is read again.
                relation(name);
            }
            withId(id(name)).forEach(relation -> relation.isFollowed = true);
        }
        byName.forEach((name, relation) ->
                followedIds.addAll(relation.isFollowed ? List.of(name.text(), id(name)) : List.of()));
    }

    static String id(Name name) {
        return name.qualifier().isEmpty() ? name.text() : name.qualifier() + "." + name.text();
    }

    /** Returns whether any table with this id is followed. */
    boolean isFollowed(String id) {
        return followedIds.contains(id);
    }

    Set<Relation> withId(String id) {
        return byId.getOrDefault(id, Set.of());
    }

    /** Returns the written tables, and the tables that their foreign keys change. */
    static Set<Relation> withCascades(Set<Relation> written, Operation operation) {
        var all = new HashSet<Relation>();
        var due = new ArrayList<>(written);
        while (!due.isEmpty()) {
            var table = due.remove(due.size() - 1);
            if (all.add(table) && operation.includes(Operation.UPDATE)) {
                due.addAll(table.cascades(Kind.ON_UPDATE));
                due.addAll(operation.includes(Operation.DELETE) ? table.cascades(Kind.ON_DELETE) : Set.of());
            }
        }
        return all;
    }

    Name nameOf(Fact fact) {
        return new Name(lexer.name(fact.schema()), lexer.name(fact.name()));
    }

    private Name otherTableOf(Fact fact) {
        var other = lexer.qualifiedName(fact.detail());
        return other.qualifier().isEmpty() ? new Name(lexer.name(fact.schema()), other.text()) : other;
    }

    /** A child can have several parents. The root of such a tree is the first name without a parent. */
    private void addTrees(Set<Fact> facts) {
        var neighbours = new HashMap<Name, List<Name>>();
        var children = new HashSet<Name>();
        facts.stream().filter(fact -> fact.kind() == Kind.PARENT).forEach(fact -> {
            var child = nameOf(fact);
            var parent = otherTableOf(fact);
            children.add(child);
            neighbours.computeIfAbsent(child, first -> new ArrayList<>()).add(parent);
            neighbours.computeIfAbsent(parent, first -> new ArrayList<>()).add(child);
        });
        neighbours.keySet().stream()
                .sorted(Comparator.<Name, Boolean>comparing(children::contains).thenComparing(Name::text))
                .forEach(root -> addTree(root, neighbours));
    }

    private void addTree(Name root, Map<Name, List<Name>> neighbours) {
        var relation = new Relation(root);
        var due = new ArrayList<>(List.of(root));
        while (!due.isEmpty()) {
            var member = due.remove(due.size() - 1);
            if (byName.putIfAbsent(member, relation) == null) {
                index(member, relation);
                due.addAll(neighbours.getOrDefault(member, List.of()));
            }
        }
    }

    private void add(Fact fact) {
        var kind = fact.kind();
        if (kind == Kind.TABLE) {
            relation(nameOf(fact)).isTable = true;
        } else if (kind == Kind.UNSEEN_TABLE) {
            relation(nameOf(fact)).isUnseen = true;
        } else if (WITH_CODE.contains(kind)) {
            relation(nameOf(fact))
                    .code
                    .computeIfAbsent(kind, first -> new HashSet<>())
                    .add(fact.detail());
        } else if (CASCADES.contains(kind)) {
            var child = relation(otherTableOf(fact));
            relation(nameOf(fact))
                    .cascades
                    .computeIfAbsent(kind, first -> new HashSet<>())
                    .add(child);
        }
    }

    private Relation relation(Name name) {
        return byName.computeIfAbsent(name, first -> index(name, new Relation(name)));
    }

    private Relation index(Name name, Relation relation) {
        for (var id : List.of(name.text(), id(name))) {
            byId.computeIfAbsent(id, first -> new HashSet<>()).add(relation);
        }
        return relation;
    }
}
