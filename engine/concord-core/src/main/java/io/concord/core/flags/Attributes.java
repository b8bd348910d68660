package io.concord.core.flags;

import org.jspecify.annotations.Nullable;

/** An evaluation context, or an object in one. Rules read only the attributes that they name. */
@FunctionalInterface
public interface Attributes {
    /** The name of the attribute that identifies the user. */
    String TARGETING_KEY = "targetingKey";

    /** Returns the members of a JSON object. Numbers keep all their digits. */
    static Attributes of(Node object) {
        return name -> object.get(name).plain(number -> number);
    }

    /** Returns a text, a boolean, a number, a list, a map or further attributes; null if there is no such attribute. */
    @Nullable Object get(String name);
}
