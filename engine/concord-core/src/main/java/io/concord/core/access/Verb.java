package io.concord.core.access;

import io.concord.core.model.InvalidValueException;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** A kind of access to entries. Each verb is granted separately; only {@link #ADMIN} includes the others. */
public enum Verb {
    /**
     * See whether an entry exists and what it contains, also as the precondition of a write or as the previous value that a write
     * returns.
     */
    READ,

    /** Create, replace, increment and touch entries, including their time to live. */
    WRITE,

    /** Delete entries. */
    DELETE,

    /** Receive events about changes of entries. */
    WATCH,

    /** All other verbs. If granted for every key of every namespace, also the management of rules, tokens and the cluster. */
    ADMIN;

    /** Returns the name of the verb in rules, such as {@code read}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether a grant of these verbs includes this verb. */
    public boolean isIn(Set<Verb> granted) {
        return granted.contains(this) || granted.contains(ADMIN);
    }

    /** Parses the name of a verb; upper and lower case matter. */
    public static Verb of(String text) {
        return Arrays.stream(values())
                .filter(verb -> verb.text().equals(text))
                .findFirst()
                .orElseThrow(() -> new InvalidValueException("a verb must be one of "
                        + EnumSet.allOf(Verb.class).stream().map(Verb::text).collect(Collectors.joining(", "))));
    }
}
