package io.concord.core.flags;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An operation in a rule, such as {@code {"in": ["a", "abc"]}}.
 *
 * @param given a list of arguments, or the only argument
 */
record Call(String name, Node given) {

    /** Returns null unless the JSON is an object with one member. */
    static @Nullable Call of(Node json) {
        if (json.members().size() != 1) {
            return null;
        }
        var member = json.members().entrySet().iterator().next();
        return new Call(member.getKey(), member.getValue());
    }

    List<Node> arguments() {
        return given.isList() ? given.elements() : List.of(given);
    }
}
