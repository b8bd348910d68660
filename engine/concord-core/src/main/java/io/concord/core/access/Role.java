package io.concord.core.access;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A built-in role, held by the members of the group {@link #group()}. The roles decide as long as there are no access rules. Once
 * there is one, a role is a group like any other, except {@link #ADMIN}: it still grants everything, so that administrators
 * cannot lock themselves out.
 */
public enum Role {
    READER("concord-reader"),
    WRITER("concord-writer"),
    ADMIN("concord-admin");

    private final String group;

    Role(String group) {
        this.group = group;
    }

    public String group() {
        return group;
    }

    /** Returns the grant of this role: its verbs on every key of every namespace. */
    public Grant grant() {
        return Grant.everywhere(
                switch (this) {
                    case READER -> EnumSet.of(Verb.READ, Verb.WATCH);
                    case WRITER -> EnumSet.of(Verb.READ, Verb.WATCH, Verb.WRITE, Verb.DELETE);
                    case ADMIN -> EnumSet.allOf(Verb.class);
                });
    }

    /** Returns the roles that belong to these groups; other groups are ignored. */
    public static Set<Role> ofGroups(Collection<String> groups) {
        var roles = EnumSet.noneOf(Role.class);
        Arrays.stream(values()).filter(role -> groups.contains(role.group)).forEach(roles::add);
        return Collections.unmodifiableSet(roles);
    }

    /** Returns the groups whose role grants a verb, weakest first, as text for messages. */
    public static String groupsGranting(Verb verb) {
        return Arrays.stream(values())
                .filter(role -> verb.isIn(role.grant().verbs()))
                .map(Role::group)
                .collect(Collectors.joining(", "));
    }
}
