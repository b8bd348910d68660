package io.concord.jdbc.forms;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A way to write a program. The form without traits is that of the README: both annotations on one method, and an id as the key. */
record Form(Set<Trait> traits) {
    enum Trait {
        /** An outer transaction surrounds the annotated method. */
        NESTED,
        OPEN_IN_VIEW,
        /** A listener reads in both instances after each commit of a change. */
        LISTENER,
        BEFORE_INVOCATION,
        /** An entity is the key, or a part of it. */
        ENTITY_KEYS
    }

    static List<Form> all() {
        var forms = new ArrayList<>(List.of(new Form(Set.of())));
        for (var trait : Trait.values()) {
            forms.addAll(forms.stream().map(form -> form.with(trait)).toList());
        }
        return forms;
    }

    private Form with(Trait trait) {
        var more = EnumSet.of(trait);
        more.addAll(traits);
        return new Form(more);
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    @Override
    public String toString() {
        return traits.isEmpty() ? "PLAIN" : traits.stream().map(Trait::name).collect(Collectors.joining("+"));
    }
}
