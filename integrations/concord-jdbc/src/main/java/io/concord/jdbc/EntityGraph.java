package io.concord.jdbc;

import jakarta.persistence.metamodel.EntityType;
import jakarta.persistence.metamodel.IdentifiableType;
import jakarta.persistence.metamodel.ManagedType;
import jakarta.persistence.metamodel.MapAttribute;
import jakarta.persistence.metamodel.Metamodel;
import jakarta.persistence.metamodel.PluralAttribute;
import jakarta.persistence.metamodel.SingularAttribute;
import jakarta.persistence.metamodel.Type;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The associations between the mapped classes, by their names. Fill it before other threads use it. */
final class EntityGraph {
    private final Map<String, Set<String>> targets = new HashMap<>();

    void add(Metamodel model) {
        for (var type : model.getManagedTypes()) {
            for (var attribute : type.getAttributes()) {
                if (attribute instanceof SingularAttribute<?, ?> single) {
                    link(type, single.getType());
                } else if (attribute instanceof PluralAttribute<?, ?, ?> plural) {
                    link(type, plural.getElementType());
                }
                if (attribute instanceof MapAttribute<?, ?, ?> map) {
                    link(type, map.getKeyType());
                }
            }
            if (type instanceof EntityType<?> entity) {
                Stream.<IdentifiableType<?>>iterate(
                                entity.getSupertype(), Objects::nonNull, IdentifiableType::getSupertype)
                        .filter(EntityType.class::isInstance)
                        .forEach(parent -> {
                            link(parent, entity);
                            link(entity, parent);
                        });
            }
        }
    }

    private void link(Type<?> from, Type<?> to) {
        if (to instanceof ManagedType) {
            targets.computeIfAbsent(from.getJavaType().getName(), first -> new HashSet<>())
                    .add(to.getJavaType().getName());
        }
    }

    Set<String> reachedFrom(Set<String> entities) {
        var reached = new HashSet<>(entities);
        var due = new ArrayDeque<>(entities);
        while (!due.isEmpty()) {
            targets.getOrDefault(due.pop(), Set.of()).stream()
                    .filter(reached::add)
                    .forEach(due::add);
        }
        return reached;
    }
}
